import Foundation
import HTTPTypes
import Kernel
import Support
import Testing

@testable import Ledger

private struct ListedGroups: Decodable {
    struct Row: Decodable {
        let id: String
    }

    struct Choice: Decodable {
        let value: String
        let isChosen: Bool
    }

    struct Group: Decodable {
        let id: String
        let rows: [Row]
        let choices: [Choice]
    }

    let groups: [Group]
    let decisions: String
}

private struct ListedDeclined: Decodable {
    struct Row: Decodable {
        let id: UUID
    }

    struct List: Decodable {
        let isDismissed: Bool
        let rows: [Row]
    }

    struct Declined: Decodable {
        let lists: [List]
    }

    let declined: Declined
}

extension Browser {
    /// Returns the charges that a page lists as declined: the undecided ones, or the dismissed ones.
    func declinedMeals(at path: String, dismissed: Bool = false) async throws -> [UUID] {
        try await monthPage(path, as: ListedDeclined.self).declined.lists.filter { $0.isDismissed == dismissed }.flatMap(\.rows).map(\.id)
    }

    func decideDeclined(_ charges: [UUID], _ decision: String, at path: String) async throws {
        try await expectEqual(post(path, fields: [("decision", decision)] + charges.map { ("charge", $0.text) }).status, .seeOther)
    }

    /// Applies every decision that the page of a recount proposes, of which there must be one at least.
    func applyProposedRecount(at path: String, reason: String) async throws {
        let listed: ListedGroups = try await monthPage(path, as: ListedGroups.self)
        try #require(listed.groups.flatMap(\.choices).contains { $0.isChosen }, "\(path) proposes nothing")
        for group in listed.groups {
            guard let choice = group.choices.first(where: \.isChosen).flatMap({ MealChoice(rawValue: $0.value) }) else { continue }
            let rows: [String] = group.rows.map(\.id)
            let fields: [(String, String)] = [
                ("once", UUID.v7().text), ("group", group.id), ("choice", choice.rawValue), ("reason", reason),
                ("agreement", MealDecisionForm.agreement(to: choice, rows: Set(rows))),
            ]
            try await expectEqual(post(listed.decisions, fields: fields + rows.map { ("row", $0) }).status, .seeOther)
        }
    }
}
