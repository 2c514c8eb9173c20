import Foundation
import Kernel
import Postgres
import Testing

extension OrderSchool {
    /// Enters an order as the office does, and returns the address that cancels it. A transfer has none.
    @discardableResult
    func issue(_ order: OrderModel.Order, number: Int) async throws -> String? {
        switch order {
        case .move(let pupil, .otherSchool, let from):
            let wish: [String: String] = ["school": id("other").text, "class": classID(.otherSchool).text]
            try await post(as: "MOTHER", "/identity/children/\(pupils[pupil].text)/transfer", wish)
            let transfer: UUID = try await last("select id from transfer order by id", at: "identity")
            try await post(as: "FAR", "/identity/transfers/\(transfer.text)/confirmation", ["from": (today + from).iso])
            return nil
        case .move(let pupil, let home, let from):
            var form: [String: String] = [
                "pupil": pupils[pupil].text, "effective": (today + from).iso, "order": "\(number)", "signed": today.iso,
            ]
            form.merge(home.map { ["kind": "otherClass", "class": classID($0).text] } ?? ["kind": "leaving", "reason": "familysWish"]) {
                $1
            }
            try await post(as: "HEAD", "/identity/schools/\(school.text)/orders/new", form)
            let paper: UUID = try await last("select id from pupil_order where number = \("\(number)")", at: "identity")
            return "/identity/schools/\(school.text)/orders/\(paper.text)/cancellation"
        case .endFathersRights(let from):
            let address: String = "/identity/people/\(pupils[0].text)/parents/\(id("FATHER").text)/rights"
            try await post(
                as: "HEAD", address, ["from": (today + from).iso, "document": "court", "number": "\(number)", "dated": today.iso])
            return address + "/restoration"
        case .handOverLoad(let from):
            let address: String = "/journal/schools/\(school.text)/handovers"
            try await post(
                as: "HEAD", address, ["teacher": id("TEACHER").text, "successor": id("SUCCESSOR").text, "from": (today + from).iso])
            return "\(address)/\(try await last("select id from load_handover where undone_at is null", at: "journal").text)/undo"
        }
    }

    private func last(_ query: SQL, at service: String) async throws -> UUID {
        try #require(try await six.member(service).database.rows(query, as: UUID.self).last)
    }
}
