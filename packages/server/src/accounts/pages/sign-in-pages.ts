import type { Context, Hono } from "hono";
import * as v from "valibot";
import { AccountError } from "../account-error.ts";
import { markSignedOut } from "../account-cookie.ts";
import { recordFailedSignIn } from "../failed-sign-ins.ts";
import { passwordLengthProblem } from "../join-problems.ts";
import { sanitizeReturnUrl } from "../return-url.ts";
import {
  renderForgotPasswordPage,
  renderInvitationPage,
  renderNewPasswordPage,
  renderResetSentPage,
  renderReturnPage,
  renderSignInPage,
  signInProblems,
} from "./account-templates.ts";
import type { SubmittedFields } from "./account-templates.ts";
import { linkScript, linkScriptPath, returnPath } from "./link-script.ts";
import {
  email,
  readForm,
  redirectWithCookies,
  withAttemptLimits,
  nameField,
  password,
  renderPage,
  text,
  readSubmittedFields,
} from "./page-helpers.ts";
import type { AccountPageOptions, Status } from "./page-helpers.ts";
import { signOutConfirmation } from "./work-templates.ts";

const signInForm = v.object({ email, password });
const invitationForm = v.object({ invitation: text(100), name: nameField, email, password });
const forgotPasswordForm = v.object({ email });
const newPasswordForm = v.object({ secret: text(100), email, password });

const linkProblem =
  "The link is incomplete. Open it again from your email or message, and check that it wasn't cut off.";

/** How to fix each field of the forms that a link opens. */
const fieldProblems: Readonly<Record<string, string>> = {
  invitation: linkProblem,
  secret: linkProblem,
  name: "Enter a name of up to 80 characters.",
  email: "Enter a full email address, such as dana@example.org.",
  password: passwordLengthProblem,
};

const describeFields = (issues: readonly v.BaseIssue<unknown>[]): string =>
  [
    ...new Set(issues.map((issue) => fieldProblems[v.getDotPath(issue) ?? ""] ?? "Fill in every field with text.")),
  ].join(" ");

/** The pages available without a session: sign-in, joining, and password reset. */
export function signInPages(pages: Hono, options: AccountPageOptions): void {
  scriptRoute(pages);
  signInRoutes(pages, options);
  invitationRoutes(pages, options);
  newPasswordRoutes(pages, options);
  if (options.mailer.sendsMail) forgotPasswordRoutes(pages, options);
  singleSignOnRoutes(pages, options);
}

/** Returns the submitted email address without validating it. */
const readSubmittedEmail = async (context: Context): Promise<string> =>
  (await readSubmittedFields(context)).email?.trim() ?? "";

/** Returns the URL to open after sign-in. */
const getReturnUrl = (context: Context): string => sanitizeReturnUrl(context.req.query("to"));

function scriptRoute(pages: Hono): void {
  pages.get(linkScriptPath, (context) => {
    context.header("Cache-Control", "no-cache");
    return context.body(linkScript, 200, { "Content-Type": "text/javascript; charset=utf-8" });
  });
}

function signInRoutes(pages: Hono, options: AccountPageOptions): void {
  const { accounts, mailer, singleSignOn, store } = options;
  const signInOptions = {
    singleSignOn: singleSignOn !== undefined,
    limitsPasswords: accounts.limitsPasswords,
    sendsMail: mailer.sendsMail,
  };
  const showSignIn = (
    context: Context,
    fields: SubmittedFields,
    errorMessage: string | undefined,
    status?: Status,
  ): Response =>
    renderPage(
      context,
      options,
      "Sign in",
      renderSignInPage({ ...signInOptions, to: getReturnUrl(context), submitted: fields, errorMessage }),
      status,
    );
  pages.get("/sign-in/", (context) => {
    const error = context.req.query("error");
    const problem =
      error === undefined
        ? undefined
        : (signInProblems[error] ?? "Single sign-on failed. Try again, or contact your administrator.");
    return showSignIn(context, {}, problem);
  });
  pages.post("/sign-in/", async (context) =>
    withAttemptLimits(context, options, await readSubmittedEmail(context), async () => {
      const parsed = await readForm(context, signInForm);
      const fields = parsed.success ? parsed.output : { email: "", password: "" };
      const headers = await accounts.signIn(fields.email, fields.password, context.req.raw.headers);
      if (headers !== undefined) return redirectWithCookies(context, headers, getReturnUrl(context));
      await recordFailedSignIn(store, {
        email: fields.email,
        ipAddress: options.getIpAddress(context),
        method: "password",
      });
      return showSignIn(context, await readSubmittedFields(context), "Incorrect email address or password.", 401);
    }),
  );
  pages.post("/sign-out/", async (context) => {
    const fields = await context.req.parseBody();
    if ("unchecked" in fields) return renderPage(context, options, "Sign out", signOutConfirmation);
    const cookies = await accounts.signOut(context.req.raw.headers);
    // The next person must not see cached pages or drafts. If storage has another user's work, the page clears the rest.
    context.header("Clear-Site-Data", "keep-storage" in fields ? '"cache"' : '"cache", "storage"');
    markSignedOut(context, options.publicUrl);
    return redirectWithCookies(context, cookies, "/sign-in/");
  });
}

function invitationRoutes(pages: Hono, options: AccountPageOptions): void {
  const { accounts } = options;
  const showJoinError = async (context: Context, errorMessage: string): Promise<Response> =>
    renderPage(
      context,
      options,
      "Join",
      renderInvitationPage(await readSubmittedFields(context), accounts.limitsPasswords, errorMessage),
      400,
    );
  pages.get("/invitation/", (context) =>
    renderPage(context, options, "Join", renderInvitationPage({}, accounts.limitsPasswords)),
  );
  pages.post("/invitation/", async (context) =>
    withAttemptLimits(context, options, await readSubmittedEmail(context), async () => {
      const parsed = await readForm(context, invitationForm);
      if (!parsed.success) return showJoinError(context, describeFields(parsed.issues));
      const { invitation, ...fields } = parsed.output;
      try {
        return redirectWithCookies(context, await accounts.accept(invitation, fields, context.req.raw.headers), "/");
      } catch (error) {
        if (!(error instanceof AccountError)) throw error;
        return showJoinError(context, error.message);
      }
    }),
  );
}

/** Emails a password reset link without revealing whether the account exists. */
function forgotPasswordRoutes(pages: Hono, options: AccountPageOptions): void {
  const title = "Forgot your password?";
  pages.get("/forgotten-password/", (context) => renderPage(context, options, title, renderForgotPasswordPage({})));
  pages.post("/forgotten-password/", (context) =>
    withAttemptLimits(
      context,
      options,
      // Use one limit for all accounts, because each request can name a different one.
      "",
      async () => {
        const parsed = await readForm(context, forgotPasswordForm);
        if (!parsed.success) {
          return renderPage(
            context,
            options,
            title,
            renderForgotPasswordPage(await readSubmittedFields(context), "Enter an email address."),
            400,
          );
        }
        options.mailer.requestPasswordReset(parsed.output.email);
        return renderPage(context, options, title, renderResetSentPage(parsed.output.email));
      },
      "all",
    ),
  );
}

/** The page that a reset link opens. */
function newPasswordRoutes(pages: Hono, options: AccountPageOptions): void {
  const title = "New password";
  pages.get("/new-password/", (context) => renderPage(context, options, title, renderNewPasswordPage({})));
  pages.post("/new-password/", async (context) =>
    withAttemptLimits(context, options, await readSubmittedEmail(context), async () => {
      const parsed = await readForm(context, newPasswordForm);
      const showResetError = async (errorMessage: string): Promise<Response> =>
        renderPage(
          context,
          options,
          title,
          renderNewPasswordPage(await readSubmittedFields(context), errorMessage),
          400,
        );
      if (!parsed.success) return showResetError(describeFields(parsed.issues));
      const { secret, ...fields } = parsed.output;
      try {
        const headers = await options.accounts.accept(secret, { name: "", ...fields }, context.req.raw.headers);
        return redirectWithCookies(context, headers, "/");
      } catch (error) {
        if (!(error instanceof AccountError)) throw error;
        return showResetError(error.message);
      }
    }),
  );
}

/**
 * SSO starts with a link, because after a form submission, the CSP's `form-action` would block the redirect to the
 * provider.
 */
function singleSignOnRoutes(pages: Hono, options: AccountPageOptions): void {
  const { singleSignOn, getIpAddress } = options;
  if (singleSignOn === undefined) return;
  pages.get("/sign-in/oidc/", async (context) => {
    const to = getReturnUrl(context);
    const start = await singleSignOn.start(context.req.raw.headers, to);
    if (start !== undefined) return redirectWithCookies(context, start.headers, start.url);
    return context.redirect(`/sign-in/?error=provider_away&to=${encodeURIComponent(to)}`, 303);
  });
  pages.get(returnPath, (context) => renderPage(context, options, "Sign in", renderReturnPage(getReturnUrl(context))));
  pages.get("/api/auth/callback/oidc", (context) => singleSignOn.finish(context.req.raw, getIpAddress(context)));
}
