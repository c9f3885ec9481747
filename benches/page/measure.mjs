/** Measurements that the page's benchmarks share. */
export const SECONDS = Number(process.env.SECONDS ?? 6);

/** Prints a figure as `make bench` collects it. */
export function figure(name, value, unit) {
  console.log(JSON.stringify({ name, value: Number(value.toFixed(2)), unit, peer: null, peer_value: null }));
}

/**
 * @param seconds of virtual time
 * @returns milliseconds taken
 */
export function seek(page, seconds) {
  return page.evaluate(async (seconds) => {
    const begin = performance.now();
    await document.querySelector("netsplit-lab").app.time.seekTime(seconds * 1e6);
    return performance.now() - begin;
  }, seconds);
}

/** @param speed in thousandths of real time */
export function frameRate(page, speed) {
  return page.evaluate(
    async ({ seconds, speed }) => {
      const { app } = document.querySelector("netsplit-lab");
      app.time.setSpeed(speed);
      app.time.play();
      // The first second is for warming up.
      await new Promise((resolve) => setTimeout(resolve, 1000));
      const begin = performance.now();
      let frames = 0;
      for (; performance.now() - begin < seconds * 1000; frames++) await new Promise(requestAnimationFrame);
      if (!app.run.playing) throw new Error("the run paused during the measurement");
      app.time.pause();
      return (frames * 1000) / (performance.now() - begin);
    },
    { seconds: SECONDS, speed },
  );
}
