import Events
import Foundation
import HTTPTypes
import Kernel
import Postgres
import Support
import Testing

@testable import Identity

@Suite("A school's policy on personal data, and consents on paper", .serialized) struct DataPolicyTests {
    private static let policy = [
        "name": "МБОУ «Школа № 1»", "address": "Самара, ул. Садовая, 1", "responsible": "Зуева В., 222-33-44",
        "policy": "Храним <b>бережно</b>",
    ]

    private static func lines(at school: RightsSchool) async throws -> [ConsentLine] {
        try await school.portal.six.member("identity").database.read { try ConsentsOf.read(school.id("BOY"), in: $0) }
    }

    private static func decide(_ purpose: ConsentPurpose, _ answer: String, at school: RightsSchool) async throws {
        let text = try #require(try await lines(at: school).first { $0.purpose == purpose }).textID
        try await school.send(as: "MOTHER", "/identity/children/\(school.boy)/consents/\(text.text)", ["given": answer])
    }

    @Test("ID-38: new consents name the school, and what was given or withdrawn before stays so") func published() async throws {
        try await RightsSchool.with { school in
            try await Self.decide(.personalData, "yes", at: school)
            try await Self.decide(.health, "no", at: school)
            let form = "/identity/schools/\(school.school)/privacy"
            try await expectEqual(
                school.browser("HEAD").post(form, Self.policy.merging(["policy": ""]) { $1 }).status, .unprocessableContent)
            for person in ["Зуева В.", "Зуева В.", "Ершова А."] {
                try await school.send(as: "HEAD", form, Self.policy.merging(["responsible": person]) { $1 })
            }
            let lines = try await Self.lines(at: school)
            expectEqual(lines.map(\.state), [.outdated, .withdrawn])
            expectEqual(lines.map(\.version), [1, 1])
            let text = try await school.page(as: "MOTHER", "/identity/consent-texts/\(lines[0].textID.text)")
            for word in ["МБОУ «Школа № 1»", "Садовая", "СНИЛС", "сообщения", "фотографии", "бесплатное"] {
                expect(text.contains(word), "\(word)")
            }

            let address = "/identity/privacy?school=\(school.school)"
            try await expect(school.page(as: "MOTHER", "/journal/children/\(school.boy)/absence").contains(address))
            let page = try await school.page(as: "FAR", address)
            expect(page.contains("Ершова А.") && page.contains("&lt;b&gt;бережно"))
            try await expect(school.page(as: "FAR", "/identity/privacy?school=\(school.id("other").text)").contains("ещё не опубликовала"))
        }
    }

    @Test("BY-07: the office sees a diet without consent and records a paper; the allergy is never hidden for that") func paper()
        async throws
    {
        try await RightsSchool.with { school in
            let paper = "/identity/people/\(school.boy)/health-consent"
            func expectState(isListed: Bool, _ step: Comment) async throws {
                let list = try await school.page(as: "HEAD", "/canteen/schools/\(school.school)/diets/without-consent")
                expectEqual([list.contains("Агеев Иван"), list.contains("орехи")], [isListed, false], step)
                let diets = try await school.page(as: "HEAD", "/canteen/diets")
                expect(diets.contains("орехи") && diets.contains("молоко"), step)
            }
            // The second allergy is typed into the same form after Back.
            let token = UUID().text
            for what in ["орехи", "молоко", "молоко"] {
                try await school.send(as: "MOTHER", "/canteen/children/\(school.boy)/diet", ["id": token, "kind": "allergy", "what": what])
            }
            try await expectEqual(school.rows(at: "canteen", "select count(*) from diet", as: Int.self), [2])
            try await expectState(isListed: true, "undecided")
            let signed = ["parent": school.id("FATHER").text, "signed": (school.today - 1).iso]
            for _ in 1...2 { try await school.send(as: "HEAD", paper, signed) }
            try await expectState(isListed: false, "recorded")
            try await school.send(as: "HEAD", "\(paper)/cancellation")
            try await expectState(isListed: true, "cancelled")
            try await school.send(as: "HEAD", paper, signed)
            try await school.endFathersRights()
            try await expectState(isListed: true, "lapsed")

            try await Self.decide(.health, "no", at: school)
            let older = try await school.browser("HEAD").post(paper, signed.merging(["parent": school.id("MOTHER").text]) { $1 })
            expect(older.body.contains("родитель отозвал согласие"))
        }
    }
}
