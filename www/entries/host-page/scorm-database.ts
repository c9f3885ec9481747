/** Learners' records in IndexedDB. Moodle clears `localStorage` whenever the login changes, but it leaves this database alone. */

export type Database = {
  /** The records at the start of the visit, by key. */
  found: ReadonlyMap<string, string>;
  /** Replaces a record in one transaction, or deletes it if the new text is empty. Returns false if the browser refuses. */
  update(key: string, change: (text: string) => string): Promise<boolean>;
};

type Row = { key: string; text: string };

const NAME = "netsplit.scorm";
const TABLE = "records";
/** The assignment must also start if the browser never answers. */
const READ_MS_MAX = 5000;

export async function openDatabase(): Promise<Database> {
  const timeout = new Promise<Row[]>((resolve) => setTimeout(resolve, READ_MS_MAX, []));
  const rows = await Promise.race([readAll(), timeout]);
  return { found: new Map(rows.map(({ key, text }) => [key, text])), update };
}

async function readAll(): Promise<Row[]> {
  try {
    const table = await begin("readonly");
    return await resultOf(table.getAll());
  } catch {
    return [];
  }
}

async function update(key: string, change: (text: string) => string): Promise<boolean> {
  try {
    const table = await begin("readwrite");
    const row = await resultOf<Row | undefined>(table.get(key));
    const text = change(row?.text ?? "");
    if (text === "") table.delete(key);
    else table.put({ key, text });
    return await isCommitted(table.transaction);
  } catch {
    return false;
  }
}

/** Each transaction has its own connection, because a browser may close that of a page in the background. */
async function begin(mode: IDBTransactionMode): Promise<IDBObjectStore> {
  const request = indexedDB.open(NAME);
  request.onupgradeneeded = () => request.result.createObjectStore(TABLE, { keyPath: "key" });
  const connection = await resultOf(request);
  const table = connection.transaction(TABLE, mode).objectStore(TABLE);
  // This waits for the transaction.
  connection.close();
  return table;
}

function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.onsuccess = () => resolve(request.result);
    request.onerror = () => reject(request.error);
  });
}

function isCommitted(transaction: IDBTransaction): Promise<boolean> {
  return new Promise((resolve) => {
    transaction.oncomplete = () => resolve(true);
    transaction.onabort = () => resolve(false);
  });
}
