/// A CSV table that makes a year's journal readable without Zvonok (AR-8, EX-6); in Russian for every user.
package enum YearTable: String, Sendable, CaseIterable {
    case marks, absences, results, corrections

    package var fileName: String { "\(rawValue).csv" }

    /// The table's description in the ZIP's index.
    package var about: String {
        switch self {
        case .marks:
            "Оценки за уроки с весами. У работы с двумя оценками две части; пересдача — следующая попытка. "
                + "«1 из 2» значит, что две попытки делят вес поровну."
        case .absences: "Пропуски уроков и опоздания. Сказано только, уважительна ли причина."
        case .results: "Оценки за периоды, год, экзамены и итоговые. Класс — тот, в котором ученик закончил период."
        case .corrections: "Исправления оценок за уроки и за периоды: что было, что стало, кто, когда и почему исправил."
        }
    }

    package var columns: [String] {
        let lesson = ["Класс", "Предмет", "Группа", "Дата", "Урок", "Ученик"]
        let own: [String] =
            switch self {
            case .marks: lesson + ["Работа", "Часть", "Попытка", "Оценка", "Вес", "Входит в средний балл", "Кто поставил"]
            case .absences: lesson + ["Что отмечено", "Причина", "Минут опоздания"]
            case .results: ["Класс", "Предмет", "Период", "Ученик", "Оценка", "Кто поставил", "Когда"]
            case .corrections: ["Класс", "Предмет", "Урок или период", "Ученик", "Было", "Стало", "Причина", "Кто исправил", "Когда"]
            }
        return own + ["Идентификатор ученика"]
    }
}
