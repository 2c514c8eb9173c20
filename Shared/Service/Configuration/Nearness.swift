import Kernel

/// The edit distance of two words, whatever their case.
func distance(_ one: String, _ other: String) -> Int { one.lowercased().editDistance(to: other.lowercased()) }

/// The word of `known` that is nearest to `word`; the first of several equally near ones.
func nearest(to word: String, among known: [String]) -> String? {
    known.min { distance($0, word) < distance($1, word) }
}
