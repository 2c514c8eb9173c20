extension PersonName {
    /// Takes a name apart that stands in one piece: «Ветрова Анна Михайловна», «Анна Михайловна Ветрова», «Алиев Мурад Расул оглы».
    ///
    /// Nil where nobody could tell which word is what: a single word, or four without a patronymic among them.
    public init?(written text: String) {
        let words = text.split(whereSeparator: \.isWhitespace).map(String.init)
        let isPatronymic = words.map { Gender(patronymic: $0) != nil }
        switch words.count {
        case 2 where !isPatronymic[1]: self.init(surname: words[0], given: words[1])
        case 3 where isPatronymic[1]:
            self.init(surname: words[2], given: words[0], patronymic: words[1])
        case 3: self.init(surname: words[0], given: words[1], patronymic: words[2])
        case 4 where Gender.ending(words[3]) != nil:
            self.init(surname: words[0], given: words[1], patronymic: words[2] + " " + words[3])
        case 4 where isPatronymic[3]:
            self.init(surname: words[0] + " " + words[1], given: words[2], patronymic: words[3])
        default: return nil
        }
    }
}

extension Gender {
    /// Infers the gender from the patronymic, else from the surname's ending; nil where neither shows it.
    public init?(of name: PersonName) {
        if let told = name.patronymic.flatMap({ Gender(patronymic: $0) }) {
            self = told
            return
        }
        let surname = name.surname.folded
        if ["ова", "ева", "ина", "ына", "ая"].contains(where: surname.hasSuffix) {
            self = .female
        } else if ["ов", "ев", "ин", "ын", "ий", "ый", "ой"].contains(where: surname.hasSuffix) {
            self = .male
        } else {
            return nil
        }
    }

    /// Infers the gender from a patronymic; nil for one without a Russian or Turkic ending.
    public init?(patronymic: String) {
        let word = patronymic.lowercased()
        if let last = word.split(whereSeparator: { $0.isWhitespace || $0 == "-" }).last, let known = Gender.ending(String(last)) {
            self = known
        } else if word.hasSuffix("вна") || word.hasSuffix("ична") || word.hasSuffix("инична") {
            self = .female
        } else if word.hasSuffix("вич") || ["ильич", "кузьмич", "лукич", "фомич", "никитич", "саввич", "фокич"].contains(word) {
            self = .male
        } else {
            return nil
        }
    }

    /// Returns the gender shown by a Turkic patronymic's separate last word, such as «оглы»; nil for other words.
    fileprivate static func ending(_ word: String) -> Gender? {
        switch word.lowercased() {
        case "оглы", "оглу", "улы", "уулу", "угли": .male
        case "кызы", "гызы", "кизи", "қызы": .female
        default: nil
        }
    }
}
