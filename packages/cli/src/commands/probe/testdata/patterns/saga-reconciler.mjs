// A reconciler finishes the rentals that have been unpaid for half an hour.
import { callProvider, poll, serve, sql } from "./service.mjs";

async function pay({ code }) {
  await callProvider({ code }, code);
  await sql("update rentals set is_paid = true where code = $1", code);
}

serve({
  async "POST /rentals"({ code }) {
    const rental = await sql("insert into rentals (code) values ($1) on conflict do nothing returning code", code);
    if (!rental) return [409];
    await pay(rental);
    return [201, rental];
  },
});

void poll(60_000, async () => {
  const rental = await sql("select code from rentals where not is_paid and created_at < now() - interval '30 minutes'");
  if (rental) await pay(rental);
});
