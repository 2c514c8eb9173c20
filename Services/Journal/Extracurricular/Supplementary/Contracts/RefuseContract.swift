import Directory
import Foundation
import Kernel
import Messaging
import Postgres
import Web

/// The family refuses a contract, or ends one that is in force (SE-18).
struct RefuseContract {
    let database: Database
    let outbox: Outbox

    func refuse(_ visit: Visit) async throws -> Answer {
        let child = try visit.uuid("child")
        let id = try visit.uuid("contract")
        let (done, detail) = try await database.transaction { [outbox] tx -> (String, String?) in
            guard let contract = try StudyContract.one(id, of: child, in: tx) else { throw Problem.notFound }
            let today = try AppliedGroup.one(contract.groupID, in: tx).today(at: visit.now)
            let closing = CloseContract(contract: contract, by: visit.viewer.personID, isByFamily: true)
            guard let state = try closing.run(on: today, at: visit.now, in: tx) else { return ("over", nil) }
            try EnrolmentStates.tell(in: tx, outbox: outbox)
            return (state == .refused ? "refused" : "terminated", state == .ending ? "ending" : nil)
        }
        return .seeOther(
            Routes.address("/journal/children/{child}/contracts/{contract}", child, id, query: ["done": done, "detail": detail]))
    }
}
