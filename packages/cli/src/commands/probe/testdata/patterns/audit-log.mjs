// Every request is logged first, and a change is audited in its own transaction.
import { serve, sql, transact } from "./service.mjs";

const setRole = ({ role }) =>
  transact(async (run) => {
    const user = await run("select role from users for update");
    if (user.role === role) return [204];
    await run("update users set role = $1", role);
    await run("insert into role_changes (old, new) values ($1, $2)", user.role, role);
    return [204];
  });

serve({ "PUT /role": setRole }, ({ url }) => sql("insert into requests (url) values ($1)", url));
