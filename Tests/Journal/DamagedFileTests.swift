import Foundation
import Kernel
import Support
import Testing

@testable import Journal
@testable import JournalCore
@testable import JournalQuizzes

/// What `deploy/fuzz` finds in the parsers of timetables and questions stays here.
@Suite("Damaged files of timetables and questions") struct DamagedFileTests {
    private func asc(_ cards: String, name: String = "Алгебра", head: String = "") -> String {
        """
        \(head)<timetable><subject id="s" name="\(name)"/><class id="c" name="7Б"/><lesson id="l" subjectid="s" classids="c"/>
        \(cards)</timetable>
        """
    }

    private let monday = #"<card lessonid="l" period="1" days="10000"/>"#

    @Test("bytes that are no text behind a broken tag end no process", arguments: ["timetable", "HighSchoolTimetableArchive"])
    func brokenTag(root: String) {
        let file =
            Array("<\(root)>\n<Times></Time*><Day".utf8) + [0xC3, 0xFF] + Array(" Id=\"".utf8) + [0xFF] + Array("\"/></\(root)>".utf8)
        #expect(throws: FileTimetable.Refused.notXML(line: 2)) { try FileTimetable(Data(file)) }
    }

    @Test("XML is read in the encoding that it declares") func encodings() throws {
        let file = asc(monday, name: "@", head: #"<?xml version="1.0" encoding="ISO-8859-2"?><!DOCTYPE timetable>"#).replacing(
            "7Б", with: "7")
        let bytes = file.utf8.map { $0 == UInt8(ascii: "@") ? 0xA3 : $0 }
        try expectEqual(FileTimetable(Data(bytes)).lessons.map(\.subject), ["Ł"])
        #expect(throws: FileTimetable.Refused.notXML(line: 1)) { try FileTimetable(Data(file.replacing("ISO-8859-2", with: "x-1").utf8)) }
    }

    @Test("entities, endless nesting and a name of accents are refused") func heavy() {
        let files = [
            asc(monday, name: "&a;", head: #"<!DOCTYPE timetable [<!ENTITY a "aaaa">]>"#),
            asc(String(repeating: "<a>", count: 200) + String(repeating: "</a>", count: 200)),
            asc(monday, name: "А" + String(repeating: "\u{301}", count: 500)),
        ]
        for file in files { #expect(throws: FileTimetable.Refused.self) { try FileTimetable(Data(file.utf8)) } }
    }

    @Test("a small file does not become millions of lessons") func amplified() {
        let teachers = Array(repeating: "t", count: 4000).joined(separator: ",")
        let lesson = #"<lesson id="m" subjectid="s" classids="c" teacherids="\#(teachers)"/>"#
        let file = asc(lesson + String(repeating: #"<card lessonid="m" period="1" days="1111111"/>"#, count: 100))
        #expect(throws: FileTimetable.Refused.tooManyLessons) { try FileTimetable(Data(file.utf8)) }
    }

    @Test("a lesson on the eighth day or at the sixteenth hour is named, not stored") func outsideTheWeek() throws {
        let cycle = try FileTimetable(Data(asc(monday + #"<card lessonid="l" period="1" days="00000001"/>"#).utf8))
        expect(cycle.lessons.map(\.weekday) == [1] && cycle.left.map(\.reason) == [.noDay])
        let rows = (0..<16).map { "7Б;Пн;\(6 + $0):00;Алгебра" }.joined(separator: "\n")
        let day = try FileTimetable(Data("Класс;День;Урок;Предмет\n\(rows)".utf8))
        expect(day.lessons.count == 14 && day.left.map(\.reason) == [.noHour, .noHour])
    }

    @Test("questions in UTF-16 are read as their text, without the character 0") func questions() async throws {
        let file = try #require("Столица Франции?\n+ Париж\n- Лион\n".data(using: .utf16LittleEndian))
        try await expectEqual(QuestionList.read(file, name: "Вопросы.txt").questions.map(\.text), ["Столица Франции?"])
    }
}
