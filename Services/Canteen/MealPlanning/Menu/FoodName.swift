/// How names of dishes and goods are compared.
enum FoodName {
    /// The same name whatever its letters' size and the spaces around and within it.
    static func key(_ name: String) -> String {
        name.split(whereSeparator: \.isWhitespace).joined(separator: " ").lowercased()
    }
}
