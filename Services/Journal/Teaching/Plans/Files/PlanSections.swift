import Tables

/// The sections that are open while a plan's rows are read, each with the hours that it states.
struct PlanSections {
    struct Heading {
        let row: Sheet.Row
        let name: String
        let hours: Int?
        /// How many lessons the plan had when it began.
        let began: Int
        /// Whether its hours are lessons of its own if no row stands below it: «Введение — 1», «Резерв — 2».
        var mayBeTopic = false
    }

    /// A «Раздел» that is divided further.
    private(set) var outer: Heading?
    private(set) var inner: Heading?

    /// The section of the next lesson.
    var name: String? {
        let names: [String] = [outer?.name, inner?.name].compactMap(\.self)
        return names.isEmpty ? nil : String(names.joined(separator: ". ").prefix(PlanLine.longestText))
    }

    /// Whether a heading of this name would stand within the open «Раздел», which has hours left for it.
    func encloses(_ name: String, lessons: Int) -> Bool {
        guard let open = outer ?? inner, PlanWords.namesSection(open.name), !PlanWords.namesSection(name) else {
            return false
        }
        let count: Int = lessons - open.began
        return count == 0 || open.hours.map { count < $0 } ?? (outer != nil)
    }

    /// Ends the inner section and returns it; a «Раздел» that goes on becomes the outer one instead.
    mutating func endInner(keepingOuter: Bool) -> Heading? {
        defer { inner = nil }
        guard keepingOuter, outer == nil else { return inner }
        outer = inner
        return nil
    }

    mutating func endOuter() -> Heading? {
        defer { outer = nil }
        return outer
    }

    mutating func begin(_ heading: Heading) { inner = heading }
}

/// What a plan's file says of its own hours, beside what was read.
struct PlanTotals: Sendable, Equatable {
    /// The total below the last lesson.
    var whole: Int?
    /// How many sections and terms state their hours, and how many of those differ from their lessons.
    private(set) var parts = 0
    private(set) var differing = 0

    mutating func notePart(agrees: Bool) {
        parts += 1
        differing += agrees ? 0 : 1
    }
}
