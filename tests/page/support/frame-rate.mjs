/**
 * Runs in the page, before its scripts. While a run plays, the page gets about 12 frames a second, because 60 take a whole core. The
 * run keeps its speed. The frames after an input come at once.
 */
export function limitFrameRate() {
  const FRAME_MS = 80;
  const FRAMES_AFTER_INPUT = 3;
  const [request, cancel] = [requestAnimationFrame, cancelAnimationFrame];
  /** The browser's present request for each request of the page. */
  const requests = new Map();
  let lastId = 0;
  let promptFrames = 0;
  let grantedAt = 0;
  let seenAt = 0;

  for (const type of ["pointerdown", "pointerup", "click", "keydown", "input", "change", "popstate", "resize"])
    addEventListener(type, () => (promptFrames = FRAMES_AFTER_INPUT), { capture: true });

  /** The first callback of a frame decides for all of them. */
  function isGranted(at) {
    if (at !== seenAt) {
      seenAt = at;
      const isPlaying = document.querySelector("netsplit-lab")?.app?.run.playing;
      if (promptFrames-- > 0 || !isPlaying || at - grantedAt >= FRAME_MS) grantedAt = at;
    }
    return at === grantedAt;
  }

  window.requestAnimationFrame = (draw) => {
    const id = ++lastId;
    const offer = (at) => {
      if (!isGranted(at)) return requests.set(id, request(offer));
      requests.delete(id);
      draw(at);
    };
    requests.set(id, request(offer));
    return id;
  };
  window.cancelAnimationFrame = (id) => {
    cancel(requests.get(id));
    requests.delete(id);
  };
}
