/// Grades as people write them: `10–11`, `5, 7-9`, `1 класс`; an empty text means all grades.
package enum GradeRange {
    /// Parses a list of grades; empty for an empty text, nil for an invalid one.
    package static func read(_ text: String) -> [Int]? {
        var grades: Set<Int> = []
        for part in text.split(whereSeparator: { $0 == "," || $0 == ";" || $0 == " " }) {
            if !grades.isEmpty, ["кл", "кл.", "класс", "классы"].contains(part.lowercased()) { continue }
            let ends = part.split(whereSeparator: { $0 == "-" || $0 == "–" || $0 == "—" }).map { Int($0) }
            guard let first = ends.first ?? nil, let last = ends.last ?? nil, ends.count <= 2, (0...13).contains(first), first <= last,
                last <= 13
            else {
                return nil
            }
            grades.formUnion(first...last)
        }
        return grades.sorted()
    }

    package static func text(_ grades: [Int]) -> String {
        guard let first = grades.first, let last = grades.last else { return "" }
        return grades.count > 1 && last - first == grades.count - 1 ? "\(first)–\(last)" : grades.map(String.init).joined(separator: ", ")
    }

    /// Whether two simultaneous terms would clash. A term for all grades never clashes with a term for some.
    static func meet(_ one: [Int], _ other: [Int]) -> Bool { one.isEmpty && other.isEmpty || !Set(one).isDisjoint(with: other) }
}
