// 0.10.0's own code for answering, syncing, and switching accounts, bundled by Rolldown from packages/site/src. Don't edit it.
// packages/site/src/shared/page-account.ts
const cookieName = "fieldbook-account";
const syncStateKey = "fieldbook-sync";
const hasAccount = () => typeof document !== "undefined" && "account" in document.documentElement.dataset;
let lastRead = { text: null };
function readStorageOwner() {
	try {
		const text = localStorage.getItem(syncStateKey);
		if (text !== lastRead.text) lastRead = {
			text,
			account: JSON.parse(text ?? "{}").account
		};
		return lastRead.account;
	} catch {
		return;
	}
}
const readLastAccount = () => new RegExp(`(?:^|; )(?:__Secure-)?${cookieName}=([^;]+)`).exec(document.cookie)?.[1] ?? readStorageOwner();
function getPageAccount() {
	if (!hasAccount()) return void 0;
	return (document.documentElement.dataset["account"] ||= readLastAccount() ?? "") || void 0;
}
function isPageStale() {
	const account = getPageAccount();
	return account !== void 0 && (account === "signed-out" || (readLastAccount() ?? account) !== account);
}
function isStorageForeign() {
	const account = getPageAccount();
	return account !== void 0 && (isPageStale() || (readStorageOwner() ?? account) !== account);
}
// packages/site/src/shared/storage.ts
const storedEvent = "fieldbook-stored";
var StoredEvent = class extends CustomEvent {
	previous;
	constructor(key, previous) {
		super(storedEvent, { detail: key });
		this.previous = previous;
	}
};
function storeItem(key, value) {
	try {
		if (isStorageForeign()) return;
		const previous = localStorage.getItem(key);
		localStorage.setItem(key, value);
		dispatchEvent(new StoredEvent(key, previous));
	} catch {}
}
function loadItem(key) {
	try {
		return isStorageForeign() ? void 0 : localStorage.getItem(key) ?? void 0;
	} catch {
		return;
	}
}
const listKeys = (storage) => Array.from({ length: storage.length }, (_, index) => storage.key(index));
function parseFields(text) {
	try {
		const parsed = JSON.parse(text ?? "{}");
		return typeof parsed === "object" && parsed !== null ? parsed : {};
	} catch {
		return {};
	}
}
// packages/site/src/features/decision/entry-keys.ts
const decisionsKey = "fieldbook-decisions";
const choiceFields = [
	"applies-here",
	"chosen-option",
	"decided-by",
	"decided-on",
	"revisit-by",
	"the-reason",
	"signature-id"
];
[...choiceFields];
const getRecordKey = (decisionId, field) => `${decisionId}.${field}`;
function findChoiceOwner(key) {
	const [id, field] = key.split(".");
	return choiceFields.some((name) => name === field) ? id : void 0;
}
const omitKeys = (entries, keys) => Object.fromEntries(Object.entries(entries).filter(([key]) => !keys.includes(key)));
function parseEntries(text) {
	try {
		const stored = Object.entries(JSON.parse(text ?? "{}"));
		return Object.fromEntries(stored.filter((entry) => typeof entry[1] === "string"));
	} catch {
		return {};
	}
}
// packages/site/src/features/decision/signature.ts
const [idParam, priceParam] = ["signature-id", "signed-price"];
function formatSignature(id, signatureId, entries, price) {
	const isInput = (key) => !key.includes(".") || key.startsWith(`${id}.`) && !key.includes("-", id.length);
	const signed = new URLSearchParams(Object.entries(entries).filter(([key]) => isInput(key)));
	signed.set(idParam, signatureId);
	if (price !== void 0) signed.set(priceParam, price);
	return {
		[getRecordKey(id, "signature-id")]: signatureId,
		[getRecordKey(id, "signed-numbers")]: signed.toString()
	};
}
function pinSignatures(entries) {
	const unpinned = Object.keys(entries).flatMap((key) => /^(.+)\.decided-by$/.exec(key)?.[1] ?? []).filter((id) => entries[getRecordKey(id, "signature-id")] === void 0);
	const getPinId = (id) => [
		"chosen-option",
		"decided-by",
		"decided-on"
	].map((field) => entries[getRecordKey(id, field)]).join(" ");
	const pins = unpinned.flatMap((id) => Object.entries(formatSignature(id, getPinId(id), entries)));
	return pins.length === 0 ? entries : {
		...entries,
		...Object.fromEntries(pins)
	};
}
// packages/site/src/features/practice/saved-answers.ts
const getQuestionKey = (id) => `fieldbook-question:${id}`;
const getDayKey = (id, verdict) => getQuestionKey(`${id}:${verdict}-on`);
const firstAnswerPrefix = "fieldbook-first-answer:";
const isAccepted = ({ accept: [low, high] }, answer) => low <= answer && answer <= high;
function parseAnswers(text) {
	const saved = /^(\d+) (\d+)$/.exec(text ?? "");
	return saved === null ? void 0 : {
		first: Number(saved[1]),
		latest: Number(saved[2])
	};
}
const loadAnswers = ({ id }) => parseAnswers(loadItem(getQuestionKey(id)));
function mergeAnswers(older, newer, answeredFirst = older) {
	const first = parseAnswers(answeredFirst)?.first;
	const latest = parseAnswers(newer)?.latest;
	return older === null || first === void 0 || latest === void 0 ? newer : `${first} ${latest}`;
}
function getToday() {
	const now = new Date();
	return new Date(now.getTime() - now.getTimezoneOffset() * 6e4).toISOString().slice(0, 10);
}
function saveAnswer(grading, answer) {
	storeItem(getQuestionKey(grading.id), `${loadAnswers(grading)?.first ?? answer} ${answer}`);
	storeItem(getDayKey(grading.id, isAccepted(grading, answer) ? "right" : "wrong"), getToday());
}
// packages/kernel/src/random.ts
function avalanche(word) {
	let h = word;
	h = Math.imul(h ^ h >>> 16, 2246822507);
	h = Math.imul(h ^ h >>> 13, 3266489909);
	return h ^ h >>> 16;
}
// packages/kernel/src/hash.ts
const stringHashes = new Map();
const maxStringHashes = 1e4;
function hashText(text) {
	const cached = stringHashes.get(text);
	if (cached !== void 0) return cached;
	let hash = 2166136261;
	for (let index = 0; index < text.length; index += 1) hash = Math.imul(hash ^ text.charCodeAt(index), 16777619);
	const mixed = avalanche(hash ^ text.length);
	if (text.length <= 64) {
		if (stringHashes.size >= maxStringHashes) stringHashes.clear();
		stringHashes.set(text, mixed);
	}
	return mixed;
}
// packages/site/src/features/account/merge-fields.ts
function mergeFields(base, older, newer) {
	const merged = {};
	const lost = {};
	for (const name of Object.keys({
		...older,
		...newer
	})) {
		const [before, first, second] = [
			base,
			older,
			newer
		].map((fields) => fields[name] ?? "");
		const isOlderEdit = first !== before && first !== second;
		const keepsOlder = isOlderEdit && (second === before || second === "");
		const value = (keepsOlder ? older : newer)[name];
		if (value !== void 0) merged[name] = value;
		if (isOlderEdit && !keepsOlder && first !== "") lost[name] = first;
	}
	return {
		merged,
		lost
	};
}
const formatFields = (fields) => Object.keys(fields).length === 0 ? null : JSON.stringify(fields, Object.keys(fields).toSorted());
// packages/site/src/features/account/merge-decision.ts
const isNote = (key) => /\.(?:the-reason|revisit-by)$/.test(key);
const getNotes = (record) => Object.fromEntries(Object.entries(record).filter(([key]) => isNote(key)));
const getChoice = (record) => Object.fromEntries(Object.entries(record).filter(([key]) => !isNote(key)));
const isSameChoice = (a, b) => formatFields(getChoice(a)) === formatFields(getChoice(b));
const getSigningDay = (record) => Date.parse(String(Object.entries(record).find(([key]) => key.endsWith(".decided-on"))?.[1])) || 0;
function isNewerChoice(base, record, other) {
	if (isSameChoice(record, other)) return void 0;
	if (isSameChoice(base, record)) return false;
	if (isSameChoice(base, other)) return true;
	const day = getSigningDay(record);
	const otherDay = getSigningDay(other);
	return day === 0 || otherDay === 0 || day === otherDay ? void 0 : day > otherDay;
}
function mergeDecision(base, older, newer) {
	if (!isSameChoice(older, base) && !isSameChoice(older, newer)) return void 0;
	const { merged, lost } = mergeFields(getNotes(base), getNotes(older), getNotes(newer));
	return {
		merged: {
			...getChoice(newer),
			...merged
		},
		lost
	};
}
// packages/site/src/features/drill/drill-data.ts
const getPlayedKey = (id) => `on-call:${id}`;
const getResultKey = (id) => `fieldbook-drill-result:${id}`;
// packages/site/src/features/exercise/exercise-data.ts
const getDraftKey = (id) => `fieldbook-exercise:${id}`;
const otherVersionsPrefix = "fieldbook-other-version:";
const getOtherVersionPrefix = (id) => `${otherVersionsPrefix}${id}:`;
const getSolvedKey = (id) => `fieldbook-solved:${id}`;
// packages/site/src/features/guess/guess-key.ts
const getGuessKey = (id) => `fieldbook-guessed:${id}`;
// packages/site/src/features/stage/card-link.ts
const getMovesKey = (id) => `fieldbook-card-moves:${id}`;
const getCardSolvedKey = (id) => `fieldbook-card-solved:${id}`;
// packages/site/src/features/course/last-visit.ts
const lastVisitKey = "fieldbook-last-visit";
// packages/site/src/features/course/progress.ts
const getMarkKey = (step) => `fieldbook-step:${step}`;
const lastChapterKey = "fieldbook-last-chapter";
const getPlaceKey = (pathname) => `fieldbook-position:${pathname}`;
const answerPrefixes = ["fieldbook-guess:claim-", "fieldbook-read:claim-"];
const recordPrefixes = [
	["exercise:", getSolvedKey("")],
	["drill:", getPlayedKey("")],
	["card:", getCardSolvedKey("")]
];
// packages/site/src/features/course/progress-file.ts
const progressPrefixes = [
	getMarkKey(""),
	lastChapterKey,
	getPlaceKey(""),
	getMovesKey(""),
	getGuessKey(""),
	getQuestionKey(""),
	getResultKey(""),
	...answerPrefixes,
	...recordPrefixes.map(([, prefix]) => prefix)
];
const isProgress = (key) => progressPrefixes.some((prefix) => key.startsWith(prefix));
const isPortable = (key) => isProgress(key) || key === "fieldbook-decisions" || [getDraftKey(""), "fieldbook-other-version:"].some((prefix) => key.startsWith(prefix));
// packages/site/src/features/account/work-items.ts
const numbersPrefix$1 = "numbers:";
const reviewKey = "fieldbook-readiness-review";
const calculatorPrefix = "fieldbook-numbers:";
const alertFormKey = "fieldbook-service";
const otherWork = [
	"fieldbook-checks",
	reviewKey,
	"fieldbook-map:",
	"fieldbook-drill-attempt:",
	firstAnswerPrefix
];
const ownNumbers = [calculatorPrefix, alertFormKey];
const splitKeys = new Set([decisionsKey, "fieldbook-checks"]);
function getItemKey(storageKey, field) {
	if (storageKey !== "fieldbook-decisions") return `${storageKey} ${field}`;
	const id = findChoiceOwner(field);
	return id === void 0 ? `${numbersPrefix$1}${storageKey} ${field}` : `${storageKey} ${id}`;
}
const isNumbers = (itemKey) => itemKey.startsWith(numbersPrefix$1);
const isDecision = (itemKey) => itemKey.startsWith(`${decisionsKey} `);
const toStorageKey = (itemKey) => itemKey.slice(isNumbers(itemKey) ? 8 : 0).split(" ")[0];
const isOwnNumbers = (storageKey) => ownNumbers.some((prefix) => storageKey.startsWith(prefix));
const isWork = (storageKey) => isPortable(storageKey) || isOwnNumbers(storageKey) || otherWork.some((prefix) => storageKey.startsWith(prefix));
function hasFields(itemKey) {
	const key = toStorageKey(itemKey);
	if (key === "fieldbook-decisions") return !itemKey.endsWith(".signed-numbers");
	return key === "fieldbook-readiness-review" || key === "fieldbook-service" || key.startsWith(`fieldbook-numbers:/`);
}
function toItems(key, value) {
	if (value === null) return new Map();
	if (!splitKeys.has(key)) return new Map([[isOwnNumbers(key) ? numbersPrefix$1 + key : key, value]]);
	const groups = new Map();
	const entries = parseEntries(value);
	for (const field of Object.keys(entries).toSorted()) {
		const itemKey = getItemKey(key, field);
		if (entries[field] !== "") groups.set(itemKey, {
			...groups.get(itemKey),
			[field]: entries[field]
		});
	}
	return new Map([...groups].map(([itemKey, fields]) => [itemKey, JSON.stringify(fields)]));
}
const readItems = (storage) => new Map(listKeys(storage).filter(isWork).flatMap((key) => [...toItems(key, storage.getItem(key))]));
function writeItem(storage, itemKey, value) {
	const key = toStorageKey(itemKey);
	if (splitKeys.has(key)) {
		const entries = parseEntries(storage.getItem(key));
		const replaced = Object.keys(entries).filter((field) => getItemKey(key, field) === itemKey);
		storage.setItem(key, JSON.stringify({
			...omitKeys(entries, replaced),
			...parseEntries(value)
		}));
	} else if (value === null) storage.removeItem(key);
	else storage.setItem(key, value);
}
// packages/site/src/features/account/sync-state.ts
const intactKey = "fieldbook-sync-intact";
const createState = () => ({
	keepsNumbers: false,
	revision: 0,
	clockOffset: 0,
	known: {},
	editedAt: {}
});
function loadState(storage) {
	try {
		const state = {
			...createState(),
			...JSON.parse(storage.getItem("fieldbook-sync") ?? "{}")
		};
		return storage.getItem(intactKey) === null ? {
			...state,
			known: {},
			lastWrite: void 0
		} : state;
	} catch {
		return createState();
	}
}
function storeState(storage, state) {
	if (storage.getItem(intactKey) === null) storage.setItem(intactKey, "1");
	storage.setItem(syncStateKey, JSON.stringify(state));
}
const fingerprint = (value) => value === null ? "" : `${value.length}-${hashText(value).toString(36)}`;
const isUnsaved = ({ known }, key, value) => fingerprint(value) !== (known[key]?.fingerprint ?? "");
function listUnsaved(storage, state) {
	const items = readItems(storage);
	return [...new Set([...items.keys(), ...Object.keys(state.known)])].map((key) => [key, items.get(key) ?? null]).filter(([key, value]) => isUnsaved(state, key, value));
}
function getEditTime({ editedAt, clockOffset, known }, key, value) {
	const time = editedAt[key] ?? editedAt[toStorageKey(key)];
	if (time !== void 0) return time + clockOffset;
	return (known[key]?.changedAt ?? 0) === 0 && isDecision(key) ? getSigningDay(parseFields(value)) : 0;
}
const getLastChangeTime = (state, key, value) => Math.max(state.known[key]?.changedAt ?? 0, getEditTime(state, key, value));
// packages/site/src/features/account/first-answers.ts
const isQuestion = (key) => key.startsWith(getQuestionKey(""));
const isFirstAnswerTime = (key) => key.startsWith(firstAnswerPrefix);
function getTimeKey(questionKey, answers) {
	const first = parseAnswers(answers)?.first;
	return first === void 0 ? void 0 : `${firstAnswerPrefix}${questionKey.slice(getQuestionKey("").length)}:${first}`;
}
function parseTime(text) {
	const time = Number.parseInt(text ?? "", 10);
	return Number.isNaN(time) ? void 0 : time;
}
function recordFirstAnswer(storage, state, key, previous) {
	const timeKey = getTimeKey(key, storage.getItem(key));
	if (timeKey === void 0) return;
	if (previous === null) storage.setItem(timeKey, String(Date.now() + state.clockOffset));
	else if (storage.getItem(timeKey) === null) storage.setItem(timeKey, String(getLastChangeTime(state, key, previous)));
}
function correctFirstAnswerTimes(storage, before, clockOffset) {
	for (const key of listKeys(storage).filter(isFirstAnswerTime)) {
		const time = parseTime(storage.getItem(key));
		if (time === void 0 || time === 0 || before.known[key] !== void 0) continue;
		storage.setItem(key, String(time + clockOffset - before.clockOffset));
	}
}
function findFirstAnswerTime(read, questionKey, answers) {
	const timeKey = getTimeKey(questionKey, answers);
	return timeKey === void 0 ? void 0 : parseTime(read(timeKey));
}
const keepEarlierTime = (local, remote) => (parseTime(local) ?? Infinity) < (parseTime(remote) ?? Infinity) ? local : remote;
// packages/site/src/features/account/lineage.ts
const maxBrowsers = 30;
const listWrites = ({ changedAt, lineage }) => (lineage ?? `:${changedAt}`).split(" ").map((text) => {
	const [browser = "", sequence] = text.split(":");
	return {
		browser,
		sequence: Number(sequence)
	};
});
const getNextWrite = (last) => ({
	browser: last?.browser ?? crypto.getRandomValues(new Uint32Array(1))[0].toString(36),
	sequence: (last?.sequence ?? 0) + 1
});
const extendLineage = (version, write) => [write, ...listWrites(version).filter(({ browser }) => browser !== write.browser)].slice(0, maxBrowsers).map(({ browser, sequence }) => `${browser}:${sequence}`).join(" ");
function descendsFrom(version, ancestor) {
	const last = listWrites(ancestor)[0];
	return version.changedAt > ancestor.changedAt && listWrites(version).some(({ browser, sequence }) => browser === last.browser && sequence >= last.sequence);
}
// packages/site/src/features/account/conflicts.ts
const ordinaryPrefix = getOtherVersionPrefix("");
const numbersPrefix = `${calculatorPrefix}other-version:`;
const isOtherVersion = (key) => key.startsWith("fieldbook-other-version:") || key.startsWith(numbersPrefix);
function keepConflict(storage, version, conflict) {
	const text = JSON.stringify(conflict);
	storage.setItem(`${isNumbers(conflict.item) ? numbersPrefix : ordinaryPrefix}${version}-${fingerprint(text)}`, text);
}
// packages/site/src/shared/parked-work.ts
const prefix = "fieldbook-unsaved:";
const getParkedKey = (account, draft) => draft === void 0 ? prefix + account : `${prefix}${account}:${draft}`;
// packages/site/src/features/account/switch-account.ts
function park(storage, state, owner) {
	const items = listUnsaved(storage, state);
	const unsaved = new Set(items.map(([key]) => key));
	const known = Object.fromEntries(Object.entries(state.known).filter(([key]) => unsaved.has(key)));
	const dated = new Set(items.flatMap(([key]) => [key, toStorageKey(key)]));
	const editedAt = Object.fromEntries(Object.entries(state.editedAt).filter(([key]) => dated.has(key)));
	for (const key of [...listKeys(storage).filter(isWork), lastVisitKey]) storage.removeItem(key);
	if (items.length > 0) storage.setItem(getParkedKey(owner), JSON.stringify({
		state: {
			...state,
			known,
			editedAt
		},
		items
	}));
}
function unpark(storage, account) {
	const parked = JSON.parse(storage.getItem(getParkedKey(account)) ?? "null");
	storage.removeItem(getParkedKey(account));
	for (const [key, value] of parked?.items ?? []) writeItem(storage, key, value);
	return parked?.state;
}
function switchAccount(storage, account) {
	const previous = loadState(storage);
	if (previous.account === account) return false;
	const original = listKeys(storage).map((key) => [key, storage.getItem(key)]);
	try {
		if (previous.account !== void 0) park(storage, previous, previous.account);
		storeState(storage, {
			...unpark(storage, account) ?? (previous.account === void 0 ? previous : createState()),
			account,
			lastWrite: void 0,
			revision: previous.revision + 1
		});
		return true;
	} catch (error) {
		storage.clear();
		for (const [key, value] of original) storage.setItem(key, value);
		throw error;
	}
}
// packages/site/src/features/account/merge-work.ts
function keepLosingItem(storage, { key, changedAt }, value) {
	if (value === null) return;
	if (key.startsWith(getDraftKey(""))) storage.setItem(getOtherVersionPrefix(key.slice(getDraftKey("").length)) + `${changedAt}-${fingerprint(value)}`, value);
	else if (isOtherVersion(toStorageKey(key))) storage.setItem(`${toStorageKey(key)}-${fingerprint(value)}`, value);
	else if (isDecision(key) || key.startsWith(getMovesKey(""))) keepConflict(storage, changedAt, {
		item: key,
		value
	});
}
function isRemoteNewer(state, base, local, remote) {
	const { key, value, changedAt } = remote;
	const editedAt = getLastChangeTime(state, key, local);
	if (isDecision(key) && state.editedAt[key] === void 0) return isNewerChoice(parseFields(base), parseFields(value), parseFields(local)) ?? changedAt > editedAt;
	const isUndatedCompletion = editedAt === 0 && key.startsWith(getMarkKey("")) && local === "done";
	return changedAt > editedAt && !isUndatedCompletion;
}
function findAnsweredFirst(state, copies, { key, value, changedAt }) {
	const local = copies.local.get(key) ?? null;
	const localTime = findFirstAnswerTime((name) => copies.local.get(name), key, local);
	const remoteTime = findFirstAnswerTime((name) => copies.remote.get(name)?.value, key, value);
	return (localTime ?? getLastChangeTime(state, key, local)) < (remoteTime ?? changedAt) ? local : value;
}
function resolve(storage, state, copies, remote) {
	const { key, value, changedAt } = remote;
	const local = copies.local.get(key) ?? null;
	const known = state.known[key];
	if (known !== void 0 && remote.lineage !== void 0 && descendsFrom(known, remote)) return local;
	const isSuccessor = known === void 0 || known.changedAt === 0 || descendsFrom(remote, known);
	if (isSuccessor && known?.sent?.includes(fingerprint(value)) === true) return local;
	if (isSuccessor && !isUnsaved(state, key, local)) return value;
	const base = isSuccessor ? known?.base ?? null : null;
	const [older, newer] = isRemoteNewer(state, base, local, remote) ? [local, value] : [value, local];
	if (isQuestion(key)) return mergeAnswers(older, newer, findAnsweredFirst(state, copies, remote));
	if (isFirstAnswerTime(key)) return keepEarlierTime(local, value);
	const sides = [
		parseFields(base),
		parseFields(older),
		parseFields(newer)
	];
	const result = isDecision(key) ? mergeDecision(...sides) : hasFields(key) ? mergeFields(...sides) : void 0;
	if (result === void 0) {
		keepLosingItem(storage, remote, older);
		return newer;
	}
	for (const [field, lost] of Object.entries(result.lost)) keepConflict(storage, changedAt, {
		item: key,
		field,
		value: lost
	});
	return formatFields(result.merged);
}
const serializeWork = (storage) => JSON.stringify([...readItems(storage)].filter(([key]) => !isFirstAnswerTime(key)));
function mergeWork(storage, saved) {
	const original = serializeWork(storage);
	const { account, keepsNumbers } = saved;
	switchAccount(storage, account);
	const base = loadState(storage);
	const remote = new Map(saved.items.map((item) => [item.key, item]));
	const known = Object.fromEntries(Object.entries(base.known).filter(([key]) => remote.has(key)));
	const state = {
		...base,
		keepsNumbers,
		known,
		revision: base.revision + 1,
		clockOffset: saved.now - Date.now()
	};
	for (const [key, { changedAt }] of Object.entries(base.known)) {
		if (changedAt <= (remote.get(key)?.changedAt ?? 0)) continue;
		state.editedAt[key] = Math.max(state.editedAt[key] ?? 0, changedAt - state.clockOffset);
	}
	try {
		correctFirstAnswerTimes(storage, base, state.clockOffset);
		const items = readItems(storage);
		for (const item of remote.values()) {
			const { key, value, changedAt, lineage } = item;
			if (!isWork(toStorageKey(key))) continue;
			const version = {
				changedAt,
				lineage,
				fingerprint: fingerprint(value),
				...hasFields(key) && { base: value }
			};
			if (known[key]?.changedAt === changedAt && known[key].fingerprint === version.fingerprint) {
				known[key] = {
					...known[key],
					...version
				};
				continue;
			}
			const local = items.get(key) ?? null;
			const merged = local === value ? local : resolve(storage, state, {
				local: items,
				remote
			}, item);
			if (merged !== local) writeItem(storage, key, merged);
			known[key] = version;
		}
	} finally {
		storeState(storage, state);
	}
	return serializeWork(storage) !== original;
}
// packages/site/src/features/account/sync-work.ts
const maxBatchLength = 3e5;
const maxBatchChanges = 1e3;
const maxRounds = 20;
function recordEdit(storage, storageKey, previous) {
	if (!isWork(storageKey)) return;
	const state = loadState(storage);
	if (isQuestion(storageKey)) recordFirstAnswer(storage, state, storageKey, previous);
	const before = toItems(storageKey, previous);
	const after = toItems(storageKey, storage.getItem(storageKey));
	for (const key of new Set([...before.keys(), ...after.keys()])) {
		if (before.get(key) === after.get(key)) continue;
		if (isDecision(key) && isSameChoice(parseFields(before.get(key)), parseFields(after.get(key)))) continue;
		state.editedAt[key] = Date.now();
	}
	storeState(storage, state);
}
function takeBatch(storage, state, rejected) {
	const batch = [];
	let length = 0;
	state.lastWrite = getNextWrite(state.lastWrite);
	for (const [key, value] of listUnsaved(storage, state)) {
		if (rejected.has(key) || isNumbers(key) && !state.keepsNumbers) continue;
		const known = state.known[key] ?? {
			changedAt: 0,
			fingerprint: ""
		};
		const change = {
			key,
			value,
			changedAt: Math.max(known.changedAt + 1, getEditTime(state, key, value)),
			lineage: extendLineage(known, state.lastWrite),
			replaces: known.changedAt,
			replacesLineage: known.lineage ?? ""
		};
		const size = JSON.stringify(change).length;
		if (size > maxBatchLength) rejected.add(key);
		if (length + size > maxBatchLength || batch.length === maxBatchChanges) continue;
		length += size;
		batch.push(change);
		state.known[key] = {
			...known,
			sent: [...new Set(known.sent).add(fingerprint(value))].slice(-20)
		};
	}
	return batch;
}
function pinStoredSignatures(storage) {
	const entries = parseEntries(storage.getItem(decisionsKey));
	const pinned = pinSignatures(entries);
	if (pinned !== entries) storage.setItem(decisionsKey, JSON.stringify(pinned));
}
async function syncWork(storage, { exchange, readsFirst, onChange }) {
	pinStoredSignatures(storage);
	const rejected = new Set();
	let needsRead = readsFirst;
	for (let round = 0; round < maxRounds; round += 1) {
		const state = loadState(storage);
		let update;
		if (!needsRead && state.account !== void 0) {
			update = {
				account: state.account,
				changes: takeBatch(storage, state, rejected)
			};
			if (update.changes.length === 0) break;
			storeState(storage, state);
		}
		const saved = await exchange(update);
		needsRead = loadState(storage).revision !== state.revision;
		if (!needsRead && mergeWork(storage, saved)) onChange();
		for (const key of saved.rejected) rejected.add(key);
	}
	return rejected;
}
export { recordEdit, saveAnswer, switchAccount, syncWork };
