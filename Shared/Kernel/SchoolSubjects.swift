/// The names of school subjects, for finding slips in one that is typed.
public enum SchoolSubjects {
    /// What most schools teach, so that a slip is found in a school's first subject too.
    public static let usual = [
        "Алгебра", "Алгебра и начала математического анализа", "Английский язык", "Астрономия", "Биология", "Вероятность и статистика",
        "Всеобщая история", "География", "Геометрия", "Естествознание", "Изобразительное искусство", "Индивидуальный проект",
        "Иностранный язык", "Информатика", "Испанский язык", "История", "История России", "Итальянский язык", "Китайский язык",
        "Литература", "Литературное чтение", "Математика", "Музыка", "Немецкий язык", "Обществознание", "Окружающий мир",
        "Основы безопасности и защиты Родины", "Право", "Родная литература", "Родной язык", "Русский язык", "Технология", "Труд",
        "Труд (технология)", "Физика", "Физическая культура", "Физкультура", "Французский язык", "Химия", "Черчение", "Экология",
        "Экономика",
    ]

    /// The subject of which `typed` is probably a misspelling; nil when it is a subject itself, or near to none.
    ///
    /// A name of four to seven letters may be one edit away, a longer one two. Names with different digits are different subjects.
    ///
    /// - Parameter known: the school's own subjects, which are preferred to the usual ones.
    public static func meant(by typed: String, among known: [String] = []) -> String? {
        let word = typed.foldedLine
        let tolerance = word.count < 4 ? 0 : word.count < 8 ? 1 : 2
        let distances = (known + usual).compactMap { name -> (name: String, distance: Int)? in
            let other = name.foldedLine
            guard abs(other.count - word.count) <= tolerance, other.filter(\.isNumber) == word.filter(\.isNumber) else { return nil }
            return (name, word.editDistance(to: other))
        }
        guard let nearest = distances.min(by: { $0.distance < $1.distance }), nearest.distance > 0, nearest.distance <= tolerance
        else { return nil }
        return nearest.name
    }
}
