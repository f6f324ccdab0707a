import { Clients } from "./clients.ts";
import type { Fault, FaultSettings, Start } from "./fault.ts";

/** A list of numbers, and a lock that's released when its lease expires. */
export interface LockServer {
  /** Returns a token for the lock, or undefined if it's taken. */
  tryLock(leaseSeconds: number): Promise<string | undefined>;
  read(): Promise<readonly number[]>;
  /**
   * Replaces the list.
   *
   * @throws Rejected if the setting checks the token, and the token no longer holds the lock.
   */
  write(values: readonly number[], token: string): Promise<unknown>;
}

const shortLeaseSeconds = 1;
const longLeaseSeconds = 600;

/** Pauses a client between its read and its write until another client has had the lock. Both writes should survive. */
export const pausedLockHolder = (start: Start<LockServer>, settings: FaultSettings): Fault => ({
  name: "lost write under a lock",
  settings,
  async run(sandbox, setting) {
    const server = await start(sandbox, setting);
    const clients = new Clients(sandbox);
    async function lockAndRead(actor: string, leaseSeconds: number) {
      const token = await sandbox.waitFor(`${actor} has the lock`, () => server.tryLock(leaseSeconds));
      const values = await server.read();
      clients.log(`takes the lock and reads ${JSON.stringify(values)}`, actor);
      return (value: number) => clients.add(actor, value, () => server.write([...values, value], token));
    }
    const lateAdd = await lockAndRead("Client 1", shortLeaseSeconds);
    clients.log("Client 1 pauses, and its lease expires.");
    const add = await lockAndRead("Client 2", longLeaseSeconds);
    await clients.expectOk(add(2));
    clients.log("Client 1 resumes.");
    if ((await lateAdd(1).outcome) === "info") throw new Error("The late write's outcome is unknown.");
    await clients.expectOk(clients.read("Client 2", "the server", () => server.read()));
    return clients.check("g-set", "the late write was rejected");
  },
});
