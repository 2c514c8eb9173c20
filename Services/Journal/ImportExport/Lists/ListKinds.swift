import Tables

/// The columns of Journal's import tables, each with its key and the headings that schools use for it.
package enum ListKind {
    private typealias Column = TableKind.Column

    private static let schoolClass = Column("class", "класс", value: .className)
    private static let day = Column("date", "дата", "день", value: .day)
    private static let number = Column("number", "урок", "№ урока", "номер урока", value: .number)
    private static let subject = Column("subject", "предмет", value: .line)
    private static let pupil = Column("pupil_number", "номер ученика", "личный номер", "№ ученика", value: .number)
    private static let group = Column("group", "группа", "подгруппа", value: .line)
    private static let starts = "starts"
    private static let ends = "ends"

    package static let bells = TableKind(
        "bells",
        [
            // Its numbers count the lessons, and not the rows.
            Column("number", "урок", "№ урока", "номер урока", "№", value: .number, isRequired: true),
            Column("hours", "время", "часы", "время урока", "звонки", value: .hours, gives: [starts, ends]),
            Column(starts, "начало", "начало урока", "начало занятия", value: .time, isRequired: true),
            Column(ends, "конец", "окончание", "конец урока", "окончание урока", value: .time, isRequired: true),
            Column("shift", "смена", value: .number, isBlockwise: true),
            Column("weekday", "день недели", "день", value: .weekday, isBlockwise: true),
        ])
    package static let terms = TableKind(
        "terms",
        [
            Column("name", "название", "период", "четверть", "учебный период", value: .line, isRequired: true),
            Column(starts, "начало", "начало четверти", "дата начала", "первый день", value: .day, isRequired: true),
            Column(ends, "конец", "окончание", "окончание четверти", "дата окончания", "последний день", value: .day, isRequired: true),
            Column("grades", "классы", "параллели", value: .line),
        ])
    package static let calendar = TableKind(
        "calendar",
        [
            Column("date", "дата", "день", value: .day, isRequired: true),
            Column("works_as", "учимся как", "как учимся", "день недели", value: .weekday, isRequired: true),
            Column("name", "название", "причина", value: .line),
        ])
    package static let timetable = TableKind(
        "timetable",
        [
            Column("class", "класс", value: .className, isBlockwise: true),
            Column("day", "день", "день недели", value: .weekday, isBlockwise: true),
            number, subject, Column("teacher", "учитель", "номер учителя", value: .line), Column("room", "кабинет", "каб.", value: .number),
            group, Column("weeks", "недели", value: .line),
        ])
    package static let lessons = TableKind(
        "lessons",
        [
            schoolClass, day, number, subject, group, Column("topic", "тема", "тема урока"), Column("homework", "домашнее задание", "д/з"),
            Column("due", "на когда", value: .day),
        ])
    package static let marks = TableKind(
        "marks",
        [
            pupil, day, number, subject, Column("value", "оценка", "отметка", value: .line), Column("weight", "вес", value: .decimal),
            Column("work", "работа", "вид работы"), Column("comment", "комментарий"),
        ])
    /// The column that says who may read a teacher's note.
    /// It is never guessed, because a note meant for the parents must not reach the pupil.
    private static let readers = CellValue.word([
        ("parents", ["родителям", "родители", "толькородителям"]),
        ("both", ["всем", "обоим", "родителямиученику", "родителямиребёнку", "ученикуиродителям"]),
    ])
    /// The accepted spellings of a part of the year, such as «2 четверть», «1-е полугодие», «год».
    private static let parts: CellValue = {
        let numbers = (1...6).map { number -> (word: String, written: [String]) in
            let periods = ["четверть", "ячетверть", "триместр", "йтриместр", "полугодие", "еполугодие", "период", "йпериод"]
            return ("\(number)", periods.map { "\(number)\($0)" })
        }
        return .word(
            numbers + [
                (word: "year", written: ["год", "годовая", "загод"]), (word: "exam", written: ["экзамен", "экзаменационная"]),
                (word: "final", written: ["итог", "итоговая"]),
            ])
    }()
    package static let absences = TableKind("absences", [pupil, day, number, subject, Column("state", "отметка", "пропуск", value: .line)])
    package static let remarks = TableKind(
        "remarks",
        [
            pupil, day, Column("text", "текст", "замечание"), Column("for", "кому", value: readers), subject,
            Column("teacher", "учитель", value: .line),
        ])
    package static let results = TableKind(
        "results",
        [
            pupil, Column("year", "год", "учебный год", value: .number), Column("grade", "параллель", value: .number),
            Column("part", "период", "четверть", value: parts), subject, Column("value", "оценка", "отметка", value: .line), day,
        ])
    package static let archiveNames = TableKind("names of an archive", keys: ["kind", "reference", "name"])
}
