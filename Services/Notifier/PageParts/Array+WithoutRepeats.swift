extension Array where Element: Equatable {
    /// Each element where it stands first.
    var withoutRepeats: [Element] { reduce(into: []) { if !$0.contains($1) { $0.append($1) } } }
}
