import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing

@testable import Notifier

@Suite("Signs of marks, and requests for control works", .database(NotifierService.migrations)) struct MarkNoticeTests {
    let school = SchoolOfTests()

    @Test("a notice shows «5-» as typed, and stores the plain value for older versions") func signs() throws {
        let facts = WhenSomethingHappens.notice(of: MarkChanged.example, version: 1).facts
        let data = try JSONEncoder().encode(StoredFacts(facts))
        let stored = String(decoding: data, as: UTF8.self)
        #expect(stored.contains(#""value":"5""#) && stored.contains(#""previous":"4""#))
        guard case .mark(let mark) = try JSONDecoder().decode(StoredFacts.self, from: data).facts(of: .mark) else {
            Issue.record("It is no mark")
            return
        }
        expect(mark.value == "5-" && mark.previousValue == "4+")
    }

    @Test("JR-12: the deputy head reads a request until it is answered, and then its teacher reads the answer") func request() async throws
    {
        try await school.open()
        let teacher = UUID.v7()
        let head = UUID.v7()
        let id = UUID.v7()
        let today = SchoolZone.moscow.day(of: Date())
        try await school.database.transaction { [school] tx in
            for (person, role) in [(teacher, Role.subjectTeacher), (head, .deputyHead)] {
                let held = RoleHeld(schoolID: school.school, role: role, classID: nil)
                try Directory.apply([Told(RightsChanged(personID: person, version: 1, roles: [held], children: []))], in: tx)
            }
        }
        func hear(_ version: Int64, isAllowed: Bool?) async throws {
            let request = ControlWorkRequestChanged(
                requestID: id, version: version, schoolID: school.school, classID: school.schoolClass, teacherID: teacher,
                subject: "Алгебра", day: today + 14, isAllowed: isAllowed, answeredOn: isAllowed.map { _ in today })
            try await school.database.transaction { try WhenControlWorkIsAsked.remember([Received(request)], in: $0) }
        }
        func waiting(_ person: UUID, on day: Day) async throws -> [StaffErrand.Kind] {
            let viewer = Viewer(personID: person, sessionID: .v7(), rightsNumber: 1, name: "", isPupil: false)
            return try await school.database.read { try StaffErrand.open(for: viewer, on: day, in: $0) }.joined().map(\.kind)
        }
        let errands = SendErrands(try await school.parts)
        let later = Date().addingTimeInterval(3600)
        try await hear(1, isAllowed: nil)
        try await expectEqual(waiting(head, on: today), [.controlWorkAsked])
        try await expectEqual(waiting(teacher, on: today), [])
        try await expectEqual(errands.round(at: later), 1)
        try await hear(2, isAllowed: true)
        try await hear(1, isAllowed: nil)
        try await expectEqual(waiting(head, on: today), [])
        try await expectEqual(waiting(teacher, on: today), [.controlWorkAllowed])
        try await expectEqual(waiting(teacher, on: today + 4), [])
        try await expectEqual(errands.round(at: later), 1)
        try await expectEqual(errands.round(at: later), 0)
    }
}
