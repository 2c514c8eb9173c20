import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// A family complains of a purchase, and the canteen answers.
struct ComplaintForm {
    struct Fields: Inputs {
        let about = Input.choice("about", .tr("What is wrong"), of: Complaint.About.allCases) { .tr($0.title) }
        let words = Input.text(
            "words", .tr("In your words"), maximumLength: Complain.maximumLength,
            hint: .tr("The canteen will answer here, and we will tell you.")
        ).or("")
    }

    struct AnswerFields: Inputs {
        /// The answer; it may be empty only when the complaint is just marked as being looked into.
        let text = Input.text("answer", .tr("Answer to the family"), maximumLength: Complain.maximumLength).or("")
        let state = Input.choice("state", of: [Complaint.State.taken]).optional
    }

    static let inputs = Fields()
    static let answer = AnswerFields()
    let database: Database
    let outbox: Outbox

    func complain(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let sale = try visit.uuid("sale")
        let (about, words) = try await visit.formReader().read(Self.inputs.about, Self.inputs.words)
        guard about != .other || !words.isEmpty else { throw FieldErrors(Self.inputs.words, visit.tr("Briefly say what happened.")) }
        let complain = Complain(sale: sale, child: child, about: about, words: words, by: visit.viewer.personID)
        do {
            try await database.transaction { try complain.run(in: $0, at: visit.now) }
        } catch Complain.Refused.noSale {
            throw Problem.notFound
        } catch Complain.Refused.waits {
            // The other parent was quicker: the page says what is being done.
        }
        return .seeOther(Routes.address("/canteen/children/{child}/purchases/{sale}", child, sale))
    }

    /// Marks a complaint as being looked into, or answers it, for the canteen's manager.
    func answer(_ visit: Visit) async throws -> Answer {
        let id = try visit.uuid("complaint")
        let reader = try await visit.formReader()
        let words = reader[Self.answer.state] == Complaint.State.taken ? nil : try reader.read(Self.answer.text)
        if words == "" { throw FieldErrors(Self.answer.text, visit.tr("Write at least a word.")) }
        let isDone = try await database.transaction { tx -> Bool in
            for school in try Directory.schools(of: visit.viewer, .editMenu, in: tx) {
                let answer = AnswerComplaint(id: id, school: school.id, answer: words, by: visit.viewer.personID)
                guard try answer.run(in: tx, outbox: outbox, at: visit.now) else { continue }
                visit.shows(school: school.id)
                return true
            }
            return false
        }
        guard isDone else { throw Problem.notFound }
        return .seeOther("/canteen/complaints")
    }
}
