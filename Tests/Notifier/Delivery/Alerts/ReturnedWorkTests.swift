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

@Suite("News of handed-in work", .database(NotifierService.migrations)) struct ReturnedWorkTests {
    private let school: SchoolOfTests = SchoolOfTests()
    private let task: UUID = .v7()

    /// Hears a state of Masha's work, whose version is its hour. Her aunt is the teacher.
    private func hear(_ stage: SubmissionChanged.Stage, at hour: Int) async throws {
        let changed: SubmissionChanged = SubmissionChanged(
            submissionID: task, version: Int64(hour), taskID: task, personID: school.masha, schoolID: school.school, subject: "История",
            due: school.day, stage: stage, returnedAt: stage == .returned ? school.at(hour) : nil,
            reviewerIDs: stage == .handedIn ? [school.aunt] : [])
        let news: NewsOfSubmissions = NewsOfSubmissions(copies: SendCopies(pages: try await school.parts.pages, publicAddress: ""))
        try await school.database.transaction { try news.tell(Received(changed), at: school.at(hour), in: $0) }
    }

    private func waiting() async throws -> String {
        try await school.withClient { [school] in try await school.get($0, "/notifier/waiting", school.aunt).1 }
    }

    @Test("HW-8: a teacher of two schools reads at which one the work waits") func twoSchools() async throws {
        try await school.open()
        let other: UUID = .v7()
        let place: SchoolChanged = SchoolChanged(
            schoolID: other, version: 1, name: "Сосновая", timeZone: "Europe/Moscow", modules: [], contacts: [])
        let roles: [RoleHeld] = [school.school, other].map { RoleHeld(schoolID: $0, role: .subjectTeacher) }
        try await school.database.transaction { tx in
            try Directory.apply([Told(place)], in: tx)
            try Directory.apply([Told(ClassChanged(classID: .v7(), schoolID: other, version: 1, grade: 7, letter: "С"))], in: tx)
            try Directory.apply([Told(RightsChanged(personID: school.aunt, version: 2, roles: roles, children: []))], in: tx)
        }
        try await hear(.handedIn, at: 10)
        let page: String = try await waiting()
        expect(page.contains("Набережная: 1") && page.contains("/journal/reviews/\(task.text)?school=\(school.school.text)"))
    }

    @Test("HW-8: a return alerts the pupil and his family once unless it is undone, and the teacher has a count") func alert() async throws
    {
        try await school.open()
        let contact: ContactChanged = ContactChanged(
            personID: school.masha, version: 9, email: "masha@example.org", emailConfirmed: true, language: "ru")
        let role: RoleHeld = RoleHeld(schoolID: school.school, role: .subjectTeacher)
        try await school.database.transaction { tx in
            try Directory.apply([Told(RightsChanged(personID: school.aunt, version: 2, roles: [role], children: []))], in: tx)
            try NotifierHearings.remember(contacts: [Received(contact)], in: tx)
        }
        try await hear(.returned, at: 9)
        try await hear(.handedIn, at: 10)
        try await hear(.returned, at: 9)
        try await expect(waiting().contains("ждёт проверки"))
        for _ in 1...2 { try await hear(.returned, at: 11) }
        try await expect(!waiting().contains("ждёт проверки"))
        let sender: SendAlerts = SendAlerts(
            context: JobContext(school.database, Outbox(service: "test")), pages: try await school.parts.pages, publicAddress: "")
        _ = try await sender.send(at: school.at(11) + 120)
        for (person, expected) in [(school.mother, [1]), (school.masha, [1]), (school.aunt, [])] {
            let letters: [String] = try await school.database.rows(
                "select body_text from letter where person_id = \(person) and state = 'waiting'", as: String.self)
            expectEqual(letters.map { $0.ranges(of: "/assignments/\(task.text)").count }, expected)
            #expect(letters.allSatisfy { $0.contains("Учитель вернул работу (история)") }, "\(letters)")
        }
    }
}
