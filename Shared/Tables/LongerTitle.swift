import Kernel

/// A title that says more than the name of a known column: «Фамилия, имя обучающегося», «Срок действия справки».
///
/// Only words that are known to leave the meaning alone are dropped, so «ФИО тренера» is nobody's «ФИО».
struct LongerTitle {
    /// The title without some of its further words.
    struct Reading {
        let name: HeaderName
        /// Whether it dropped a word for the pupil: it then fits only a column that is about pupils.
        let isOfPupil: Bool
    }

    /// The shorter readings, the fullest first.
    let readings: [Reading]
    /// The beginnings of the title that could name a column, whatever follows them. They are only asked about.
    let beginnings: [HeaderName]

    private static let pupils: [String] = ["обучающ", "учащ", "учени", "ребен", "детей", "воспитанни", "школьник"]
    private static let parents: [String] = ["родител", "представител", "матер", "мам", "отц", "отец", "пап", "опекун"]
    private static let others: [String] = [
        "руководител", "рук", "учител", "педагог", "преподавател", "воспитател", "директор", "тренер", "куратор",
        "сотрудник", "работник", "заявител", "плательщик", "врач", "брат", "сестр",
    ]
    private static let anywhere: Set<String> = ["полностью", "полное", "полный", "полная", "при", "наличии"]
    /// The words that add nothing to a title which has one of the heads.
    private static let qualifiers: [(heads: Set<String>, words: Set<String>)] = [
        (["категория", "льгота", "льготы"], ["семьи", "питания", "питание", "льготного", "льготника", "на", "наименование"]),
        (
            ["действия", "окончания", "начала", "действует"],
            ["справки", "документа", "льготы", "приказа", "питания", "предоставления"]
        ),
        (["название", "наименование"], ["товара", "продукта", "продукции", "издания", "учебника", "книги"]),
        (["цена", "стоимость"], ["товара", "блюда", "порции", "за", "единицу", "ед", "шт", "в", "руб", "рублях"]),
        (["количество", "экземпляров"], ["книг", "учебников", "штук", "шт", "в", "фонде"]),
        (["предмет"], ["учебный"]),
        (["класс"], ["обучения", "текущий"]),
        (["рождения"], ["число", "месяц", "год"]),
        (["телефон"], ["для", "связи", "контактный"]),
        (["должность"], ["занимаемая", "основная"]),
    ]
    /// Names that begin too many titles to mean anything alone.
    private static let vague: Set<String> = [
        "№", "номер", "код", "дата", "день", "год", "время", "вид", "тип", "с", "по", "до", "класс", "классы", "школа",
        "группа", "имя", "срок", "статус", "адрес", "начало", "часть", "раздел", "место", "отметка", "ответ", "вариант",
    ]
    /// The spellings of a whole name in one cell.
    private static let wholeNames: [[String]] = [
        ["фамилия", "имя", "отчество"], ["фамилия", "имя", "и", "отчество"], ["фамилия", "и", "имя"], ["фамилия", "имя"],
        ["ф", "и", "о"], ["ф", "и"], ["фи"], ["имя", "и", "фамилия"], ["имя", "отчество", "и", "фамилия"],
    ]

    /// - Parameter title: without what it has in brackets.
    init(_ title: String) {
        var words: [String] = ClassTitle.words(title.folded)
        guard words.count <= 9 else {
            (readings, beginnings) = ([], [])
            return
        }
        var forms: [[String]] = [words]
        if let whole = Self.wholeNames.first(where: { words.starts(with: $0) }) {
            words.replaceSubrange(0..<whole.count, with: ["фио"])
            forms.append(words)
        }
        readings = forms.flatMap(Self.shortened)
        let isOfAdult: Bool = words.contains { Self.has($0, Self.parents) || Self.has($0, Self.others) }
        beginnings = (isOfAdult ? [] : Array(words.indices.dropFirst().reversed()))
            .filter { $0 > 1 || !Self.vague.contains(words[0]) }
            .map { HeaderName(words[..<$0].joined(separator: " ")) }
    }

    /// The beginning of the word for an adult other than a parent, where a text names one: «классного руководителя».
    static func adult(namedIn text: String) -> String? {
        let words: [String] = ClassTitle.words(text.folded)
        return others.first { stem in words.contains { has($0, [stem]) } }
    }

    private static func has(_ word: String, _ stems: [String]) -> Bool {
        stems.contains { word.utf8.starts(with: $0.utf8) && ($0 != "рук" || word == $0) }
    }

    private static func shortened(_ words: [String]) -> [Reading] {
        let fitting: [Set<String>] = qualifiers.filter { !$0.heads.isDisjoint(with: words) }.map(\.words)
        let spare: [Int] = words.indices.filter { index in
            let word: String = words[index]
            return anywhere.contains(word) || has(word, pupils) || fitting.contains { $0.contains(word) }
        }
        guard spare.count <= 5 else { return [] }
        return (0..<(1 << spare.count)).sorted { $0.nonzeroBitCount < $1.nonzeroBitCount }.map { choice in
            let dropped: [Int] = spare.indices.filter { choice >> $0 & 1 == 1 }.map { spare[$0] }
            let kept: [String] = words.indices.filter { !dropped.contains($0) }.map { words[$0] }
            return Reading(
                name: HeaderName(kept.joined(separator: " ")), isOfPupil: dropped.contains { has(words[$0], pupils) })
        }
    }
}
