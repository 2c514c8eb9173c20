import Directory
import Foundation
import HTTPTypes
import Kernel
import Messaging
import Postgres
import Web

/// Takes a press on an extended-day group's list. A browser is led back to the page; the queue of presses gets the list as it is now.
struct DoorForm {
    let database: Database
    let outbox: Outbox

    /// For how many days a substitute can still complete his meeting, and so sees who may collect its children.
    private static let daysOfSubstitute: Int = 7
    private static let daysOfTeacher: Int = 400

    /// Returns why the user cannot record anything about a meeting; nil if he can.
    static func obstacle(to choice: DoorMeeting.Choice, _ visit: Visit) -> String? {
        let meeting: DoorMeeting = choice.meeting
        let day: Day = meeting.key.day
        if meeting.isCancelled { return visit.tr("This meeting is cancelled.") }
        if day > visit.today { return visit.tr("This day has not come yet.") }
        let isClosed: Bool = meeting.group.isClosed || day < visit.today - (choice.isOwn ? daysOfTeacher : daysOfSubstitute)
        return isClosed ? visit.tr("This day can only be read.") : nil
    }

    func press(_ visit: Visit) async throws -> Answer {
        let reader: FormReader = try await visit.formReader()
        if let teacher = reader[PressAtDoor.inputs.teacher], teacher != visit.viewer.personID { throw Problem.notFound }
        let refusal: PressAtDoor.Refusal
        do {
            let address: String = try await database.transaction { [outbox] tx in
                let choice: DoorMeeting.Choice = try DoorMeeting.Choice(visit, in: tx)
                if let text = Self.obstacle(to: choice, visit) { throw PressAtDoor.Refusal(text: text) }
                try choice.meeting.key.lock(in: tx)
                try PressAtDoor(list: DoorList(choice.meeting, at: visit.now, in: tx), reader: reader, outbox: outbox).run(in: tx)
                return choice.meeting.address
            }
            return visit.wantsJSON ? .page(try await DoorPage(for: visit, database)) : .seeOther(address)
        } catch let refused as PressAtDoor.Refusal {
            refusal = refused
        } catch let errors as FieldErrors {
            refusal = PressAtDoor.Refusal(text: errors.messages.values.sorted().joined(separator: " "), canBeAmended: true)
        }
        let page: DoorPage = try await DoorPage(for: visit, database, question: DoorPage.Question(refusal, reader))
        return .page(page, refusal.canBeAmended ? .unprocessableContent : .conflict)
    }
}
