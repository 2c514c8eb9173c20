import Directory
import Foundation
import Kernel
import Messaging
import Postgres

/// A pupil who has left his school is taken out of all groups, so his certificate and his parents stop paying for them.
package enum WhenPupilLeaves {
    package static func react(to pupils: [UUID], at now: Date, in transaction: borrowing Transaction, _ outbox: Outbox) throws {
        guard !pupils.isEmpty else { return }
        let funded = try StudyContract.found(
            "c.person_id = any(\(pupils)) and c.closed_on is null and f.contract_id is not null", in: transaction)
        guard !funded.isEmpty else { return }
        let gone = Set(try Directory.children(funded.map(\.childID), in: transaction).filter(\.hasLeft).map(\.id))
        guard !gone.isEmpty else { return }
        for contract in funded where gone.contains(contract.childID) {
            let today = try Directory.zone(of: contract.organisationID, in: transaction).day(of: now)
            try CloseContract(contract.id, because: .pupilLeft).run(on: today, at: now, in: transaction)
        }
        try EnrolmentStates.tell(in: transaction, outbox: outbox)
    }
}
