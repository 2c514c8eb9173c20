import Foundation
import Kernel
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

extension FileTimetable {
    /// A line for each lesson, sorted: class, group, day/number, subject, teachers, rooms, and the weeks unless it is held in all.
    var told: [String] {
        lessons.map { lesson in
            let front: [String?] = [
                lesson.classes.joined(separator: "+"), lesson.group, "\(lesson.weekday)/\(lesson.number)", lesson.subject,
            ]
            let back: [String] =
                lesson.teachers.map { "<\($0)>" } + lesson.rooms.map { "[\($0)]" } + (lesson.weeks == "1" ? [] : [lesson.weeks])
            return (front.compactMap { $0 } + back).joined(separator: " ")
        }.sorted()
    }

    /// All that the preview says beside the lessons.
    var said: String { (account.lines + left.map { "row \($0.place) \($0.what)" }).joined(separator: "\n") }
}

@Suite("Timetable grids as they hang in halls") struct HallGridTests {
    private func read(_ text: String, merges: [String] = []) throws -> FileTimetable {
        try FileTimetable(SampleBook(text, merges: merges).xlsx)
    }

    private static let merged = SampleBook(
        "День;Урок;6А;6Б;6В\nЧетверг;1;Рисование;Хор;\n;2;;Ботаника;Черчение\n;3;Плавание;;Этика\n;4;;;Логика",
        merges: ["A2:A5", "C2:C3", "D2:E2", "C4:D5"])

    @Test("A merged cell holds for all classes and hours that it covers") func merges() throws {
        let file = try FileTimetable(Self.merged.xlsx)
        expectEqual(
            file.told,
            [
                "6А 4/1 Рисование", "6А 4/2 Рисование", "6А 4/3 Плавание", "6А 4/4 Плавание", "6Б 4/1 Хор", "6Б 4/2 Ботаника",
                "6Б 4/3 Плавание", "6Б 4/4 Плавание", "6В 4/1 Хор", "6В 4/2 Черчение", "6В 4/3 Этика", "6В 4/4 Логика",
            ])
        expectEqual(file.said, "note: A merged cell holds for all classes and hours that it covers.")
    }

    @Test("Days stand side by side above their classes, or above the lessons of one class") func daysSideBySide() throws {
        let classes = try read("Среда;;;Пятница\n№;9А;9Б;;9А;9Б\n2;Химия;Право;;Логика;Этика")
        expect(classes.told == ["9А 3/2 Химия", "9А 5/2 Логика", "9Б 3/2 Право", "9Б 5/2 Этика"] && classes.said == "")
        let one = try read("Расписание 4 «В» класса\nУрок;Вторник;Среда\n1;Чтение;Письмо\n2;;Счёт")
        expect(one.told == ["4В 2/1 Чтение", "4В 3/1 Письмо", "4В 3/2 Счёт"] && one.said.contains("The class 4В is taken from"))
    }

    @Test("A title or the name of a sheet gives the day, and the preview says so") func dayInTitle() throws {
        let titled = try read(";Уроки на пятницу\n;8А;8Б\n3;Химия;Право")
        expect(titled.told == ["8А 5/3 Химия", "8Б 5/3 Право"] && titled.said.contains("taken from «Уроки на пятницу»"))
        let sheets = SampleBook([.init("Вторник", "№;8А;8Б\n1;Химия;Право"), .init("Среда", "№;8А;8Б\n1;Этика;")])
        try expectEqual(FileTimetable(sheets.xlsx).told, ["8А 2/1 Химия", "8А 3/1 Этика", "8Б 2/1 Право"])
    }

    @Test("Hours run from left to right, in a row for each day or for each class") func hoursAcross() throws {
        let days = try read("Расписание 6Б класса\n;1;2;3\nПн;Химия;Труд;\n;14;;\nСр;;Право;Этика\n;1;2;3\nПн;Логика;;", merges: ["C3:D3"])
        expectEqual(days.told, ["6Б 1/1 Химия [14]", "6Б 1/2 Труд", "6Б 1/3 Труд", "6Б 3/2 Право", "6Б 3/3 Этика"])
        expectEqual(days.left, [.init(place: 7, reason: .noClass, what: "Логика")])
        let classes = try read(";Вторник;;;Четверг\nКласс;1;2;3;1;2;3\n5А;Химия;;;;Труд\n5Б;;;Право;Этика\nКружок;Шахматы")
        expectEqual(classes.told, ["5А 2/1 Химия", "5А 4/2 Труд", "5Б 2/3 Право", "5Б 4/1 Этика"])
        expectEqual(classes.left, [.init(place: 5, reason: .noClass, what: "Шахматы")])
    }

    @Test("Halls and short numbers are rooms; a slash between two subjects divides the class") func rooms() throws {
        let cells = [
            "Ритмика с/з", "Пение 3", "Право, каб. 9", "Логика (каб.21а)", "Физ-ра спортзал", "3D-моделирование", "Труд/Дизайн 4/17",
        ]
        let file = try read("День;Урок;3А\n" + cells.enumerated().map { "Пн;\($0 + 1);\($1)" }.joined(separator: "\n"))
        expectEqual(
            file.told,
            [
                "3А 1 группа 1/7 Труд [4]", "3А 1/1 Ритмика [с/з]", "3А 1/2 Пение [3]", "3А 1/3 Право [9]", "3А 1/4 Логика [21а]",
                "3А 1/5 Физ-ра [спортзал]", "3А 1/6 3D-моделирование", "3А 2 группа 1/7 Дизайн [17]",
            ])
        #expect(file.said.contains("The last number of «Пение 3» is read as the room."))
        #expect(file.said.contains("«Труд/Дизайн 4/17» is read as several subjects."))
    }

    @Test("A teacher and a second room may stand in the row below the subject") func twoRows() throws {
        let file = try read(
            "День;№;8А;каб.\nСреда;1;Химия;31\n;;Ольхова Т.Р.;\n;2;Немецкий язык;5\n;;;6", merges: ["A2:A5", "B2:B3", "B4:B5", "C4:C5"])
        expectEqual(
            file.told, ["8А 1 группа 3/2 Немецкий язык [5]", "8А 2 группа 3/2 Немецкий язык [6]", "8А 3/1 Химия <Ольхова Т.Р.> [31]"])
    }

    @Test("A long name goes on in the next line or row") func wrapped() throws {
        let rows = try read("День;№;8А;каб.\nСреда;1;Живая;31\n;;математика;", merges: ["A2:A3", "B2:B3"])
        expectEqual(rows.told, ["8А 3/1 Живая математика [31]"])
        expectEqual(HallCell("История\nкрая", rooms: ["12"])?.parts, [.init(subject: "История края", rooms: ["12"])])
    }

    @Test(
        "Groups with short names, what is written without a blank, and a surname below its subject",
        arguments: [
            ("Химия хб1 21, хб2 23", ["8А хб1 3/1 Химия [21]", "8А хб2 3/1 Химия [23]"]), ("Учебная пр.чет", ["8А 3/1 Учебная пр. 01"]),
            ("Нем.яз.12", ["8А 3/1 Нем.яз. [12]"]), ("Право\nОльхова\n102", ["8А 3/1 Право <Ольхова> [102]"]),
        ])
    func shortWords(cell: String, lessons: [String]) throws {
        var book = SampleBook("")
        book.sheets[0].rows = [["День", "№", "8А", "8Б"], ["Среда", "1", cell, ""]]
        try expectEqual(FileTimetable(book.xlsx).told, lessons)
    }

    @Test("A number that stays in a subject, an empty half and a ditto mark are named") func doubts() throws {
        let file = try read("День;№;8А;8Б\nСреда;1;Труд 3 этаж;Химия/\n;2;-//-;Право")
        expectEqual(file.told, ["8А 3/1 Труд 3 этаж", "8Б 3/1 Химия", "8Б 3/2 Право"])
        for words in ["All of «Труд 3 этаж»", "One half of «Химия/»", "-//-"] { #expect(file.said.contains(words), "\(words)") }
    }

    @Test("A class may stand above the numbers of its lessons; a group in several rooms has one lesson") func columns() throws {
        let shifted = try read(";5А;;5Б\nСреда;1;Химия;2;Право\n;2;Труд;3;Этика\n;3;Хор;4;Логика")
        expectEqual(shifted.told, ["5А 3/1 Химия", "5А 3/2 Труд", "5А 3/3 Хор", "5Б 3/2 Право", "5Б 3/3 Этика", "5Б 3/4 Логика"])
        let profiles = try read("День;№;10А (химики);10А (юристы)\nСреда;1;Химия 11/12;Право")
        expectEqual(profiles.told, ["10А химики 3/1 Химия [11] [12]", "10А юристы 3/1 Право"])
    }

    @Test("A legend below the grid and a teachers' timetable are no lessons of a class") func noLessons() throws {
        let legend = try read("День;№;5А;5Б\nСреда;1;Химия;Право\n;;МХК — мировая культура;", merges: ["C3:D3"])
        expect(legend.told == ["5А 3/1 Химия", "5Б 3/1 Право"] && legend.said.contains("МХК"))
        let teachers = try read("Учитель;Среда\n;1;2;3\n;Класс;Класс;Класс\nОльхова;5А;;\nЯсенев;;Совещание;")
        expect(teachers.lessons.isEmpty && teachers.left == [.init(place: 5, reason: .noClass, what: "Совещание")])
    }

    @Test("Times are numbered by the school's bells, or else in their order within each shift") func timesAndShifts() throws {
        let grid = "1 смена\nДень;Время;5А;5Б\nПн;8:00-8:40;Химия;\n;8.50;Труд;Право\n2 смена\nДень;Время;6А;6Б\nПн;14:00–14:40;Этика;"
        let file = try read(grid)
        expectEqual(file.told, ["5А 1/1 Химия", "5А 1/2 Труд", "5Б 1/2 Право", "6А 1/1 Этика"])
        #expect(file.said.contains("Shift 2 in the file: 6А.") && file.said.contains("numbered in their order"))
        let bells = ["08:00": 0, "08:50": 1, "14:00": 7].reduce(into: [TimeOfDay?: Int]()) { $0[TimeOfDay($1.key)] = $1.value }
        let rung = try FileTimetable(SampleBook(grid).xlsx) { _, _, starts in bells[starts] }
        expectEqual(rung.told, ["5А 1/0 Химия", "5А 1/1 Труд", "5Б 1/1 Право", "6А 1/7 Этика"])
    }

    @Test("Weeks are named by number or as odd and even; what both have is held every week") func weeks() throws {
        let block = { (title: String, subject: String) in "\(title)\nДень;№;9А;9Б\nВт;1;Химия;\(subject)" }
        for titles in [["1 неделя", "2 неделя"], ["Нечётная неделя", "Чётная неделя"], ["I неделя", "Неделя II"]] {
            let file = try read(block(titles[0], "Право") + "\n" + block(titles[1], "Этика"))
            expectEqual(file.told, ["9А 2/1 Химия", "9Б 2/1 Право 10", "9Б 2/1 Этика 01"], "\(titles)")
        }
    }

    @Test("A grid with a row for each teacher is refused as that") func byTeachers() {
        #expect(throws: FileTimetable.Refused.foreign(FileTimetable.byTeachers)) {
            try read("Учитель;Предмет;Среда;;;Четверг;;\n;;1;2;3;1;2;3\nОльхова А.И.;Химия;8а;8б;;8а;;8б", merges: ["C1:E1", "F1:H1"])
        }
    }

    @Test("One class's week in blocks by day gets its class from the file's name, or is asked about")
    func weekOfOneClass() throws {
        let head = "Номер;Название;Кабинет;Учитель"
        let text =
            "Понедельник\n\(head)\n1;Алгебра;16;Громова А. И.\n2;Физика;15;\nВторник\n\(head)\n1;История;17;"
        let book: Data = SampleBook(text, merges: ["A1:D1", "A5:D5"]).xlsx
        for name in ["84-Расписание 5А.xlsx", "расписание_5а.xlsx"] {
            let named = try FileTimetable(book, name: name)
            expectEqual(named.told, ["5А 1/1 Алгебра <Громова А. И.> [16]", "5А 1/2 Физика [15]", "5А 2/1 История [17]"])
            #expect(named.said.contains(name))
        }
        let unnamed: [String] = try FileTimetable(book, name: "Расписание 5 и 6.xlsx").lessons.flatMap(\.classes)
        let other: [String] = try read("№;Вторник;Среда\n1;Химия;Право").lessons.flatMap(\.classes)
        let areAsked: Bool = (unnamed + other).allSatisfy(UnnamedClass.isOne)
        expect(areAsked && unnamed.count == 3 && other.count == 2 && Set(unnamed + other).count == 2)
        let twice = SampleBook([.init("Лист1", text), .init("Лист2", text)])
        expect("\(try FileTimetable(twice.xlsx).whyEmpty)".contains("No class was found for «Алгебра»"))
    }

    @Test("A total and a signature below the grid are neither lessons nor rooms") func sideRows() throws {
        let file: FileTimetable = try read("День;5А;5Б\nСреда;Химия;Право\nИтого;1;1\n;Директор Ольхова А.И.;")
        expect(file.told == ["5А 3/1 Химия", "5Б 3/1 Право"] && file.left.isEmpty)
        #expect(file.said.contains("It is a total.") && file.said.contains("It is a signature."))
    }

    @Test("A grid without a lesson says what it lacks") func causes() throws {
        let lacks = [
            "№;5А;5Б\n1;Химия;Право": "No day of the week was found for «5А Химия»",
            "День;№;5А;5Б\nСреда;1;;—": "no subject stands with them",
            "Класс;День;Урок;Предмет\n5А;Ср;после обеда;Химия": "No hour was found for «5А Химия»",
        ]
        for (grid, cause) in lacks {
            let file = try read(grid)
            #expect(file.lessons.isEmpty && "\(file.whyEmpty)".contains(cause), "\(grid)")
        }
    }

    @Test("Rows whose numbers begin anew without a day are not given to the day above") func unnamedDay() throws {
        let file = try read("День;№;5А\nСреда;1;Химия\n;2;Право\n;1;Этика")
        expect(file.told == ["5А 3/1 Химия", "5А 3/2 Право"] && file.left == [.init(place: 4, reason: .noDay, what: "5А Этика")])
    }

    @Test("A day that stands twice does not divide the class in silence") func repeatedDay() throws {
        let usual = "Среда\n№;5А;5Б\n1;Химия;Право"
        let changed = "Замены на среду\n№;5А;5В\n1;Этика;Хор\n2;Логика;"
        let file = try read(usual + "\n" + changed)
        expectEqual(file.told, ["5А 3/1 Химия", "5Б 3/1 Право", "5В 3/1 Хор"])
        for words in ["Этика", "Логика", "A table above has this day"] { #expect(file.said.contains(words), "\(words)") }
        let sheets = try FileTimetable(SampleBook([.init("Осень", usual), .init("Зима", changed)]).xlsx)
        #expect(sheets.said.contains("5А has lessons at the same hour on several sheets"))
    }

    @Test("A table that begins beside another's lessons is not given to the class above", arguments: ["6Б", "Расписание на пятницу"])
    func shiftedTable(title: String) throws {
        let file = try read("Среда\n№;5А;№;5Б\n1;Химия;1;Право\n2;Труд;2;\n3;Хор;;\(title)\n4;Этика;7;Логика")
        expectEqual(file.told, ["5А 3/1 Химия", "5А 3/2 Труд", "5А 3/3 Хор", "5А 3/4 Этика", "5Б 3/1 Право"])
        #expect(file.said.contains("Логика") && file.said.contains("Another table begins here"))
    }

    @Test("What may be one room with a slash is named") func roomWithSlash() throws {
        let file = try read("День;№;8А;каб.\nСреда;1;Химия;214/2\n;2;Труд;101/102")
        #expect(file.said.contains("«214/2» is read as the rooms of several groups") && !file.said.contains("101/102"))
    }

    @Test("An error cell, a signature and a sheet of teachers are named") func unused() throws {
        let book = SampleBook([
            .init("Уроки", "День;№;5А;5Б\nСреда;1;Химия;#REF!\n\nСоставил завуч"), .init("Учителя", "Ольхова;химия\nЯсенев;право"),
        ])
        let file = try FileTimetable(book.xlsx)
        expectEqual(file.told, ["5А 3/1 Химия"])
        for words in ["shows the error #REF!", "Составил завуч", "Sheet «Учителя»"] { #expect(file.said.contains(words), "\(words)") }
    }

    @Test(
        "A column, a row, a sheet or a merged cell that is added to a timetable does not vanish",
        arguments: [
            merged, SampleBook("Среда;;;Пятница\n№;9А;9Б;;9А;9Б\n2;Химия;Право;;Логика;Этика"),
            SampleBook(";Уроки на пятницу\n;8А;каб.;8Б;каб.\n3;Химия;4;Право;с/з"),
            SampleBook("Расписание 4В класса\nВремя;Вторник;Среда\n8:00;Чтение;Письмо"),
            SampleBook("Расписание 6Б класса\n;1;2;3\nПн;Химия;Труд;Право\nСр;;Логика;Этика"),
            SampleBook("№;Класс;День;Урок;Предмет;Учитель\n1;5А;Пн;2;Химия;Ольхова\n2;5А;Вт;2;Право;Ясенев"),
        ])
    func addedCells(sample: SampleBook) async {
        let vanished = await AddedCells.vanished(from: sample) { xlsx in
            let file = try FileTimetable(xlsx)
            return (file.told + [file.said]).joined(separator: "\n")
        }
        expectEqual(vanished, [])
    }
}
