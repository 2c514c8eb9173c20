import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Service
import Support
import Testing
import Web

@testable import Notifier

@Suite("The text of an SMS", .database(NotifierService.migrations)) struct SMSTextTests {
    private let school: SchoolOfTests = SchoolOfTests()

    /// Returns a function that words facts about a girl of this name.
    private func writer(name: String = "Маша", _ language: Language = .russian) async throws -> ([Notice.Facts]) -> String? {
        let school: SchoolOfTests = school
        try await school.open()
        try await school.database.transaction { tx in
            let person = PersonChanged(
                personID: school.masha, version: 2, name: PersonName(surname: "Ким", given: name), gender: .female, accent: .sea,
                isPupil: true)
            try Directory.apply([Told(person)], in: tx)
        }
        let child: ChildRecord? = try await school.database.read { try Directory.child(school.masha, in: $0) }
        let words: Words = Words(catalogue: try await school.parts.pages.catalogue, language: language, zone: .moscow)
        return { all in
            let notices: [Notice] = all.map { facts in
                Notice(
                    id: .v7(), childID: school.masha, schoolID: school.school, day: school.day, at: school.at(8, 9), audience: .guardians,
                    topic: .diary, facts: facts, version: 1)
            }
            return notices.first.flatMap { AlertKind($0) }.map { SMSText.of(notices, kind: $0, about: child, words) }
        }
    }

    @Test("TX-2: an SMS gives the particulars that fit, and else says what kind of news waits") func examples() async throws {
        let text = try await writer()
        func missed(_ subject: String) -> Notice.Facts { .attendance(Notice.Attendance(subject: subject, lessonNumber: 1, state: .absent)) }
        expectEqual(text([.entered(place: "главный вход")]), "Маша вошла в школу в 8:09")
        expectEqual(text([.entered(place: ""), .left(place: "")]), "Маша вышла из школы в 8:09")
        expectEqual(
            text([.discrepancy(.absentWithoutReason, lessonNumbers: [], passedGateAt: nil)]),
            "Маша: не было входа в школу, записки об отсутствии нет")
        expectEqual(text([missed("Алгебра")]), "Маша: пропуск урока: Алгебра")
        expectEqual(text(["Алгебра", "Биология", "История"].map(missed)), "Маша: пропуск уроков, подробности в кабинете")
    }

    @Test(
        "TX-2: every alert fits 70 characters uncut, and marks, meals, remarks and terms at risk have only a general text",
        arguments: ["Маша", String(repeating: "Анна-𝒜", count: 9)], [Language.russian, .english])
    func everyNotice(name: String, language: Language) async throws {
        let text = try await writer(name: name, language)
        let general: [String] = [
            "новости из школы, подробности в кабинете", "новости об уроках, подробности в кабинете",
            "новости о счёте, подробности в кабинете",
            "news from the school, see your account", "news of lessons, see your account", "news of money, see your account",
        ]
        let secret: Set<Notice.Kind> = [.mark, .remark, .comment, .purchase, .refusal, .answer, .termRisk, .returnedWork, .service]
        var seen: Set<Notice.Kind> = []
        for facts in StoredNoticeSample.all.map(\.facts) {
            guard let said = text([facts]) else { continue }
            seen.insert(facts.kind)
            #expect(said.utf16.count <= 70 && !said.hasSuffix("…"), "\(said)")
            if secret.contains(facts.kind) { #expect(general.contains(String(said.split(separator: ": ", maxSplits: 1)[1])), "\(said)") }
        }
        #expect(seen.isSuperset(of: [.mark, .remark, .purchase, .absence, .entered]))
    }

    @Test("TX-2: a ping that was queued for the signed gateway does not pass its long text on") func queuedBefore() async throws {
        let words: Words = Words(catalogue: try await school.parts.pages.catalogue, language: .russian, zone: .moscow)
        let ping: Ping = Ping(
            id: .v7(), personID: school.mother, channel: .gateway, kind: .marks, title: "Маша", text: "Алгебра: 2", path: "/",
            expiresAt: Date())
        expectEqual(SMSText.of(ping, words), "Новости из школы, подробности в кабинете")
    }
}
