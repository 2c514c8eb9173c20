import Foundation
import Kernel
import Spreadsheet
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

@Suite("The whole school's grid as a file") struct GridSheetTests {
    private static let classNames: [String] = ["1А", "5Б", "7.1", "7.12", "9Й", "10ИНЖ", "11"]
    private static let subjects: [String] = [
        "Алгебра", "Русский язык", "ИЗО", "Труд (технология)", "Химия/биология", "3D-моделирование", "Практикум 2", "Медицина",
        "Окно", "Вероятность и статистика, углублённо", "родной язык", "Предмет: проект", "Среда и человек",
    ]
    private static let rooms: [String] = ["214", "5", "11а", "2-15", "спортзал", "Лаборатория химии", "201/2", "101.0"]
    private static let groups: [String] = ["1 группа", "2 группа", "Мальчики", "Поток 10-11", "англ., сильная"]
    private static let teachers: [String] = ["Ветрова А. П.", "Ким Ю.", "Мамедов Али Гасан оглы", "Ветрова Анна Петровна (S4)"]

    private func week(seed: Int, teachers: [UUID]) -> PlacedLessons {
        var random: SeededGenerator = SeededGenerator(seed: seed)
        let names: [String] = Array(Self.classNames.shuffled(using: &random).prefix(1 + random.below(Self.classNames.count)))
        let classes: [(id: UUID, name: ClassName)] = names.compactMap { ClassName($0) }.map { (random.uuid(), $0) }
        var lessons: [PlacedLessons.Lesson] = []
        for (id, _) in classes {
            for slot in 0..<48 where slot == 9 || random.chance(60) {
                // The subjects of one hour differ, since the import joins the weeks of equal lessons.
                for subject in Self.subjects.shuffled(using: &random).prefix(random.chance(75) ? 1 : 2 + random.below(3)) {
                    let group: String? = random.chance(30) ? Self.groups.randomElement(using: &random) : nil
                    let mask: String = random.chance(80) ? "1" : ["10", "01", "0110"][random.below(3)]
                    lessons.append(
                        PlacedLessons.Lesson(
                            id: random.uuid(), hour: .init(weekday: 1 + slot / 8, number: slot % 8), classes: [id], group: group,
                            subject: subject, teachers: random.some(of: teachers, percent: 25),
                            rooms: random.some(of: Self.rooms, percent: 12),
                            weeks: WeekMask(mask) ?? .everyWeek))
                }
            }
        }
        let name: PersonName = PersonName(surname: "Ветрова", given: "Анна", patronymic: "Петровна")
        return PlacedLessons(
            heading: "Расписание с 10 декабря", classes: classes, names: Dictionary(teachers.map { ($0, name) }) { $1 }, lessons: lessons)
    }

    @Test("A seeded week by classes is read back with every class, group, teacher, room and week", arguments: 0..<25)
    func roundTrip(seed: Int) throws {
        let ids: [UUID] = Self.teachers.map { _ in UUID() }
        let spellings: [UUID: String] = Dictionary(zip(ids, Self.teachers)) { $1 }
        let source: PlacedLessons = week(seed: seed, teachers: ids)
        let written: [FileTimetable.Lesson] = source.lessons.map { lesson in
            FileTimetable.Lesson(
                place: 0, classes: source.classes.filter { lesson.classes.contains($0.id) }.map(\.name.compact), group: lesson.group,
                weekday: lesson.hour.weekday, number: lesson.hour.number, subject: lesson.subject,
                teachers: lesson.teachers.compactMap { spellings[$0] }, rooms: lesson.rooms, weeks: lesson.weeks.text)
        }
        var read: FileTimetable = try FileTimetable(GridSheet.week(source) { id, _ in spellings[id] ?? "" }.xlsx(), name: "week.xlsx")
        for index in read.lessons.indices {
            read.lessons[index].classes = read.lessons[index].classes.compactMap { ClassName($0)?.compact }
        }
        expectEqual(read.told, FileTimetable(lessons: written).told, "seed \(seed)")
        expectEqual(read.left, [], "seed \(seed)")
    }

    @Test("An ordinary lesson is written as on a wall chart, and one that would be misread gets labels") func cells() {
        let plain: HallCell.Part = HallCell.Part(subject: "Алгебра", teachers: ["Ветрова А. П."], rooms: ["214"], group: "1 группа")
        expectEqual(HallCell.text(of: plain), "Алгебра\n1 группа\nВетрова А. П.\nкаб. 214")
        expectEqual(HallCell.text(of: .init(subject: "Химия/биология", rooms: ["3"])), "Предмет: Химия/биология\nКабинет: 3")
        for text in ["Предмет: Химия\nЗаметка: зачёт", "Предмет: Химия\nПредмет: Право", "Предмет: Химия\nНедели: иногда", "Предмет:"] {
            expectNil(HallCell.labelled(text))
        }
    }

    @Test("Printed sheets have every column once, and nearly equal widths") func sheets() {
        expectEqual(SchoolGrid.cut(Array(1...31), atMost: 10).map(\.count), [7, 8, 8, 8])
        expectEqual(Array(SchoolGrid.cut(Array(1...31), atMost: 6).joined()), Array(1...31))
        expectEqual(SchoolGrid.cut([Int](), atMost: 0), [])
    }

    @Test("A grade is parted between sheets only if no sheet holds it") func grades() {
        func cut(_ grades: [Int], _ limit: Int) -> [[Int]] { SchoolGrid.cut(grades, atMost: limit, keepingTogether: { $0 }) }
        expectEqual(cut([1, 1, 2, 2, 2, 3, 3, 4], 6), [[1, 1, 2, 2, 2], [3, 3, 4]])
        expectEqual(cut([1, 2, 2, 2, 2, 2, 2, 3], 4), [[1, 2, 2, 2], [2, 2, 2, 3]])
        expectEqual(cut([], 0), [])
    }

    @Test("The days and the lessons' numbers stay in sight") func frozen() throws {
        let file: Data = try GridSheet.week(week(seed: 1, teachers: [])) { _, _ in "" }.xlsx()
        let sheet: Data = try #require(try Archive(file)?.content(of: "xl/worksheets/sheet1.xml"))
        expect(String(decoding: sheet, as: UTF8.self).contains("xSplit=\"2\" ySplit=\"3\""))
    }
}
