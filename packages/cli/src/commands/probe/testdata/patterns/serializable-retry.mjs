// A read, a check, and two writes at SERIALIZABLE, which start over after a conflict.
import { serve, transact } from "./service.mjs";

async function move(sql, amount) {
  const { cents } = await sql("select cents from accounts where id = 1");
  if (cents < amount) return [422];
  await sql("update accounts set cents = $1 where id = 1", cents - amount);
  await sql("update accounts set cents = cents + $1 where id = 2", amount);
  return [201];
}

const transfer = (body) =>
  transact((sql) => move(sql, body.cents), "serializable").catch((error) => {
    if (error.code !== "40001") throw error;
    return transfer(body);
  });

serve({ "POST /transfers": transfer });
