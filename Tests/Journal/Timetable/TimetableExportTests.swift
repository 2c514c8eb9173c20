import Foundation
import Kernel
import Support
import Tables
import Testing

@testable import Journal
@testable import JournalCore

@Suite("Timetables as lists and as other programs export them") struct TimetableExportTests {
    private func read(_ text: String) throws -> FileTimetable { try FileTimetable(Data(text.utf8)) }

    private func asc(_ cards: String, days: String = "") throws -> FileTimetable {
        try read(
            """
            <timetable>\(days)<subject id="x" name="Химия"/><class id="k" name="9А"/><lesson id="a" subjectid="x" classids="k"/>
            \(cards)</timetable>
            """)
    }

    @Test("A lesson with fewer places than its stated hours is named") func statedHours() throws {
        for (hours, differs) in [("1.0", false), ("3.0", true)] {
            let file: FileTimetable = try read(
                """
                <timetable><subject id="x" name="Химия"/><class id="k" name="9А"/>
                <lesson id="a" subjectid="x" classids="k" periodsperweek="\(hours)"/>
                <card lessonid="a" period="1" days="10000"/></timetable>
                """)
            expect(file.lessons.count == 1 && file.said.contains("«9А Химия» 3 h, and its timetable has 1") == differs, "\(file.said)")
        }
        let archive: String = """
            <HighSchoolTimetableArchive><Times><TimeGroups><Day Id="d"/></TimeGroups><Time Id="t"><Day Reference="d"/></Time></Times>
            <Events><Event Id="e"><Duration>2</Duration></Event><Event Id="f"><Duration>1</Duration></Event></Events>
            <Solution><Event Reference="e"><Duration>1</Duration><Time Reference="t"/></Event>
            <Event Reference="f"><Time Reference="t"/></Event></Solution></HighSchoolTimetableArchive>
            """
        try expectEqual(XHSTTTimetable(Data(archive.utf8)).differences.map(\.values), [["e", "2", "1"]])
    }

    @Test("«№» that counts the rows is not the lesson's number") func counter() throws {
        let numbered = try read("№;Класс;День;Урок;Предмет\n1;9А;Ср;4;Химия\n2;9А;Чт;4;Право")
        expect(numbered.told == ["9А 3/4 Химия", "9А 4/4 Право"] && numbered.said.contains("Column «№»"))
        let timed = try read("№;Класс;День;Время;Предмет\n1;9А;Ср;8:00;Химия\n2;9А;Чт;8:00;Право")
        expect(timed.told == ["9А 3/1 Химия", "9А 4/1 Право"] && timed.said.contains("It only counts the rows."))
        #expect(throws: FileTimetable.Refused.missing(columns: ["урок"])) { try read("№;Класс;День;Предмет\n1;9А;Ср;Химия\n2;9А;Чт;Право") }
    }

    @Test("Hours that are written from one time to another are counted") func ranges() throws {
        let file = try read("Day,Hour,Students Sets,Subject\nFriday,10:05 - 10:50,9А,Право\nFriday,9.00–9.45,9А,Химия")
        expectEqual(file.told, ["9А 5/1 Химия", "9А 5/2 Право"])
    }

    @Test("Week 1 beside week 2 is the first of two; alone it is every week") func weeks() throws {
        let head = "Класс;День;Урок;Предмет;Неделя\n9А;Ср;1;Химия;1\n"
        try expectEqual(read(head).told, ["9А 3/1 Химия"])
        let file = try read(head + "9А;Ср;1;Право;2\n9А;Ср;2;Этика;\n9А;Ср;3;Логика;иногда")
        expect(file.told == ["9А 3/1 Право 01", "9А 3/1 Химия 10", "9А 3/2 Этика"] && file.left.map(\.reason) == [.noWeeks])
    }

    @Test("A list goes on in further sheets, and a row that is left out is named with its sheet") func sheets() throws {
        let head = "Класс;День;Урок;Предмет\n"
        let book = SampleBook([.init("Младшие", head + "2А;Ср;1;Чтение"), .init("Старшие", head + "9А;Ср;1;Химия\n9А;Ср;99;Право")])
        let file = try FileTimetable(book.xlsx)
        expect(file.told == ["2А 3/1 Чтение", "9А 3/1 Химия"] && file.left.map(\.sheetRow?.description) == ["Sheet «Старшие», row 3"])
    }

    @Test("aSc's cycles of ten and twelve days are two weeks") func cycles() throws {
        func card(_ period: Int, _ days: String) -> String { #"<card lessonid="a" period="\#(period)" days="\#(days)"/>"# }
        let ten = try asc(card(1, "0100000000") + card(2, "0000001000") + card(3, "0000100000") + card(3, "0000000001"))
        expect(ten.told == ["9А 2/1 Химия 10", "9А 2/2 Химия 01", "9А 5/3 Химия"] && ten.said.contains("cycle of 10 days"))
        try expectEqual(asc(card(1, "000001000000") + card(2, "000000100000")).told, ["9А 1/2 Химия 01", "9А 6/1 Химия 10"])
    }

    @Test("A card's day is counted as the file counts its days, else from 0") func cardDays() throws {
        let card = #"<card lessonid="a" period="5" day="2"/>"#
        let bare = try asc(card)
        expect(bare.told == ["9А 3/5 Химия"] && bare.said.contains("day 0 is read as Monday"))
        try expectEqual(asc(card, days: #"<day day="1" name="Пн"/><day day="2" name="Вт"/>"#).told, ["9А 2/5 Химия"])
        expect("\(try asc(#"<card lessonid="a" period="5"/>"#).whyEmpty)".contains("No day of the week was found"))
    }

    @Test("Untis' GPU001 is read with either separator", arguments: [";", ","]) func untis(separator: String) throws {
        let lines = #"41;"9A";"Olh";"CH";"31";4;2;;"# + "\n" + #"42;"9A";"Jas";"PR";;5;7;;"# + "\n" + #"43;;"Jas";"AUF";;1;1;;"#
        let file = try read(lines.replacing(";", with: separator))
        expect(file.told == ["9A 4/2 CH <Olh> [31]", "9A 5/7 PR <Jas>"] && file.left.map(\.reason) == [.noClass])
        #expect(file.said.contains("GPU001") && file.said.contains("Column A"))
    }

    @Test("A file over the limit is refused before it is parsed") func limit() {
        #expect(throws: FileTimetable.Refused.foreign(TableLimits.tooLarge.sentence)) {
            try FileTimetable(Data("<timetable>".utf8) + Data(count: TableLimits.bytes))
        }
    }

    @Test("A file that was stored without an account opens") func stored() throws {
        let json = #"{"lessons": [], "left": [{"place": 3, "reason": "noDay", "what": "9А Химия"}]}"#
        try expectEqual(JSONDecoder().decode(FileTimetable.self, from: Data(json.utf8)).said, "row 3 9А Химия")
    }
}
