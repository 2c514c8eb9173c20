import Directory
import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Service
import Support
import Testing

@testable import Canteen

/// It is Friday noon: today's ordering has closed, and tomorrow's is open.
@Suite("Absences on a class's meal order", .database(CanteenService.migrations)) struct ClassAbsenceTests {
    private let canteen: CanteenOfTests = CanteenOfTests()

    private func page(on day: Day) -> String { "/canteen/classes/\(canteen.ownClass.text)/meals?day=\(day)" }

    /// Orders both pupils' lunches for every day. Neither class has a timetable, and only Masha's learns on Saturdays.
    private func orderWithoutTimetable() async throws {
        try await canteen.open()
        try await canteen.serve()
        let days: SchoolDaysChanged = SchoolDaysChanged(
            schoolID: canteen.school, version: 1, terms: [TermDays(first: canteen.today - 30, last: canteen.today + 30)],
            classDays: [DaysOfClasses(classIDs: [canteen.ownClass], days: [canteen.today + 1])],
            routines: [ClassRoutine(classID: canteen.ownClass, weekdays: [2, 3, 4, 5, 6]), ClassRoutine(classID: canteen.otherClass)])
        _ = try await canteen.database.transaction { try Directory.apply([Told(days)], in: $0) }
        for child in [canteen.masha, canteen.timur] {
            try await canteen.order(canteen.today, of: child, isStanding: true, at: canteen.morning)
        }
    }

    private func portions(on day: Day, of schoolClass: UUID? = nil) async throws -> Int {
        try await canteen.places(day, of: schoolClass).filter { $0.isOrdered }.count
    }

    @Test("BS-3: a class without a timetable eats on its own weekdays") func weekdays() async throws {
        try await orderWithoutTimetable()
        try await expectEqual([portions(on: canteen.today), portions(on: canteen.today + 1)], [1, 1])
        try await expectEqual(portions(on: canteen.today, of: canteen.otherClass), 1)
        try await expectEqual(portions(on: canteen.today + 1, of: canteen.otherClass), 0)
        let monday: Day = canteen.today + 3
        let calendar: MealCalendar = try await canteen.database.read { [canteen] in try MealCalendar.of(canteen.school, on: monday, in: $0)
        }
        expect(calendar.isDayOff(monday, for: canteen.ownClass) && !calendar.isDayOff(monday, for: canteen.otherClass))
    }

    @Test("BS-4: a recorded absence takes the lunch off before the deadline; after it the lunch stays and the page says so")
    func deadline() async throws {
        try await orderWithoutTimetable()
        try await Counter.story(canteen) { [self] counter in
            let teacher: Browser = try await counter.reader(canteen.classTeacher)
            let cases: [(day: Day, words: String, portions: Int)] = [
                (canteen.today, "питание ученика останется заказанным", 1), (canteen.today + 1, "будет снят с питания", 0),
            ]
            for one in cases {
                let note: AbsenceNoteChanged = canteen.note(from: one.day, at: canteen.now)
                try await canteen.hear(note)
                let body: String = try await teacher.get(page(on: one.day) + "&absence=recorded&note=\(note.noteID.text)").body
                let fragment: String = "/journal/classes/\(canteen.ownClass.text)/day-absences?day=\(one.day)"
                for text in [fragment, one.words, "Отсутствие записано."] { expect(body.contains(text), "\(text)") }
                expect(!body.contains("ещё не учтено"))
                try await expectEqual(portions(on: one.day), one.portions)
            }
            try await expect(!teacher.get(page(on: canteen.today + 2)).body.contains("day-absences"))
            try await expect(!counter.reader(canteen.tutor).get(page(on: canteen.today)).body.contains("day-absences"))
        }
    }

    @Test("BS-4: the page says when the order has not followed Journal's form yet") func lateNote() async throws {
        try await orderWithoutTimetable()
        let note: AbsenceNoteChanged = canteen.note(at: canteen.morning)
        try await canteen.hear(note)
        try await Counter.story(canteen) { [self] counter in
            let address: String = page(on: canteen.today) + "&absence=shortened&note=\(note.noteID.text)&last=\(note.until - 1)"
            try await expect(counter.reader(canteen.classTeacher).get(address).body.contains("ещё не учтено"))
            let followed: String = page(on: canteen.today) + "&absence=shortened&note=\(note.noteID.text)&last=\(note.until)"
            try await expect(!counter.reader(canteen.classTeacher).get(followed).body.contains("ещё не учтено"))
        }
    }
}
