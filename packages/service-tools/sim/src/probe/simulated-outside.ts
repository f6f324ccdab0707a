import { createServer } from "node:http";
import type { Server } from "node:http";
import { openMailSession, OutsideServices } from "@fieldbook/probe";
import type { Sim } from "../api.ts";
import type { SimWorld } from "../world/sim-world.ts";
import { Absences } from "./absences.ts";
import { Router } from "./router.ts";

/** Puts the stubs and fakes on the simulated network. */
export class SimulatedOutside extends OutsideServices {
  readonly router = new Router();
  readonly absences = new Absences();

  async start(sim: Sim, world: SimWorld): Promise<void> {
    const listen = (): Server => {
      // Inside the simulation, a fake can't open a real socket.
      this.reset();
      const server = createServer((...call) => this.handle(...call));
      // Tracers replace the prototype's method.
      return Object.assign(server, { emit: server.emit.bind(server) }).listen(80);
    };
    await sim.host("stubs", listen, { stable: true });
    world.isAbsent = (name) => this.absences.allow(name);
    this.router.attach(world, world.hosts.get("stubs")!.listeners.get(80)!, {
      accept: (endpoint) => {
        const read = openMailSession(
          (text) => endpoint.write(Buffer.from(text)),
          (mail) => this.recordMail(mail),
        );
        return { receive: (delivery) => (typeof delivery === "string" ? endpoint.close() : read(delivery.toString())) };
      },
    });
  }
}
