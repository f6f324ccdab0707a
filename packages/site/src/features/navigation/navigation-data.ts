export interface NavigationLink {
  readonly title: string;
  readonly url: string;
  /** Only for steps of the course. */
  readonly step?: {
    readonly key: string;
    readonly kind: "chapter" | "lab" | "exercise" | "drill" | "page" | "rehearsal";
    /** Only a lesson has one. */
    readonly number?: number | undefined;
  };
  /** The optional steps under a lesson. */
  readonly optional?: readonly NavigationLink[];
}

export interface NavigationGroup {
  readonly title: string;
  readonly links: readonly NavigationLink[];
}

/** The links in the Contents drawer and the footer. They're the same on every page. */
export interface Navigation {
  readonly title: string;
  /** Whether the edition has ordinary pages. They aren't listed, so that adding one doesn't change every other page. */
  readonly hasPages?: boolean;
  readonly parts: readonly NavigationGroup[];
  readonly reference: NavigationGroup;
  readonly docs: readonly NavigationGroup[];
  readonly footer: readonly NavigationLink[];
}
