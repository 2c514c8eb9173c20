import Kernel

extension Gender {
    /// Infers the gender from the patronymic, or else from the endings of surname and given name if they agree.
    ///
    /// A surname alone is not enough: Анна Цой is a woman and Иван Калина a man.
    init?(toldBy name: PersonName) {
        if let told = name.patronymic.flatMap({ Gender(patronymic: $0) }) {
            self = told
            return
        }
        guard name.surname.count > 3, let told = Gender(of: name), told == Gender(given: name.given) else { return nil }
        self = told
    }

    /// Infers an adult's gender from the relation to the child, such as «мать».
    init?(relation: String) {
        switch relation.folded {
        case "мать", "мама", "бабушка", "тетя", "сестра", "мачеха": self = .female
        case "отец", "папа", "дедушка", "дядя", "брат", "отчим": self = .male
        default: return nil
        }
    }

    private init?(given: String) {
        let name = given.folded
        guard name.count > 1, let last = name.last, !Self.ofBoth.contains(name) else { return nil }
        if Self.ofMen.contains(name) || "бвгджзйклмнпрстфхцчш".contains(last) {
            self = .male
        } else if "ая".contains(last) || name == "любовь" {
            self = .female
        } else {
            return nil
        }
    }

    private static let ofBoth: Set = ["саша", "женя", "валя", "слава", "шура"]
    /// Men's names that do not end in a consonant.
    private static let ofMen: Set = [
        "илья", "никита", "данила", "савва", "фома", "лука", "кузьма", "муса", "мустафа", "иса", "добрыня", "игорь", "эмиль", "наиль",
        "рамиль", "шамиль", "камиль", "миша", "паша", "гриша", "леша", "алеша", "ваня", "петя", "коля", "дима", "вова", "костя", "федя",
    ]
}
