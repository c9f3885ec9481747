/** Whether the reader has asked the browser to save data. */
export const savesData = () => Boolean(Reflect.get(navigator, "connection")?.saveData);
