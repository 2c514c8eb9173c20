extension Array where Element: Equatable {
    /// The elements without duplicates, in the order of their first occurrence.
    var withoutRepeats: [Element] { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}
