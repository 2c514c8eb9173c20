import Kernel

extension PersonName {
    /// The name with capitals in each part that was typed without any: «петрова-водкина» becomes «Петрова-Водкина», «ван Дейк» stays.
    var withCapitals: PersonName {
        PersonName(surname: Self.capitals(surname), given: Self.capitals(given), patronymic: Self.capitals(patronymic ?? ""))
    }

    /// Words that stay in lower case behind a name.
    private static let particles: Set<String> = ["оглы", "оглу", "улы", "уулу", "угли", "кызы", "гызы", "кизи", "қызы", "заде"]

    private static func capitals(_ part: String) -> String {
        guard part == part.lowercased() else { return part }
        var result = ""
        var rest = Substring(part)
        while !rest.isEmpty {
            let word = String(rest.prefix(while: { $0 != " " && $0 != "-" }))
            let capital: String = word.prefix(1).uppercased() + String(word.dropFirst())
            result += particles.contains(word) ? word : capital
            rest = rest.dropFirst(word.count)
            if let separator = rest.popFirst() { result.append(separator) }
        }
        return result
    }
}
