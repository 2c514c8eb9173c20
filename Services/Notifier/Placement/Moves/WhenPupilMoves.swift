import Directory
import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// A transfer is asked for, accepted, refused, withdrawn or done: the guardians read it in the child's day and in the letter, the
/// staff concerned among the comings and goings (SC-01, SC-02).
enum WhenPupilMoves {
    /// One notice for each step, the first telling of it: a transfer that is said again because a service has not answered, or a
    /// message that comes twice, is no news.
    static func notice(of transfer: TransferChanged, to place: String, on day: Day, at moment: Date, version: Int64 = 1) -> Notice {
        let hasMoved = transfer.step == .confirmed || transfer.step == .done
        return Notice(
            id: id(of: transfer.step, transfer), childID: transfer.personID,
            schoolID: hasMoved ? transfer.toSchoolID : transfer.fromSchoolID, day: day, at: moment,
            // A wish is the guardians' affair; where he learns from now on is his own too.
            audience: hasMoved ? .family : .guardians, topic: .diary,
            facts: .transfer(transfer.step, destination: place, firstDay: transfer.firstDay), version: version)
    }

    private static func id(of step: TransferState, _ transfer: TransferChanged) -> UUID {
        .derived(from: transfer.transferID, "notice \(step.rawValue)")
    }

    static func react(to received: [Received<TransferChanged>], in tx: borrowing Transaction) throws {
        for heard in received where !heard.event.ended {
            let (transfer, moment) = (heard.event, heard.event.at ?? heard.time)
            guard let target = try Directory.schoolClass(transfer.toClassID, in: tx), let school = try Directory.school(transfer.toSchoolID, in: tx)
            else { throw NotYet("class \(transfer.toClassID.text) has not arrived") }
            let place = transfer.fromSchoolID == transfer.toSchoolID ? target.name.text : "\(target.name.text), \(school.name)"
            let isThere = transfer.step == .confirmed || transfer.step == .done
            let zone = try Directory.zone(of: isThere ? transfer.toSchoolID : transfer.fromSchoolID, in: tx)
            var told = notice(
                of: transfer, to: place, on: zone.day(of: moment), at: moment, version: transfer.step == .confirmed ? heard.version : 1)
            told.isOld = heard.isHistory
            try tell(told, of: transfer, at: moment, in: tx)
        }
        LiveFeed.touch(received.filter { !$0.event.ended }.map(\.event.personID), in: tx)
    }

    /// Writes one step's notices. The first day is told when it is first known, and again only when it changes.
    private static func tell(_ notice: Notice, of transfer: TransferChanged, at moment: Date, in tx: borrowing Transaction) throws {
        let known: [Notice] = try Notice.these([.confirmed, .refused, .withdrawn].map { id(of: $0, transfer) }, in: tx)
        let accepted: Notice? = known.first { $0.id == id(of: .confirmed, transfer) }
        var isCorrection = false
        if transfer.step == .confirmed {
            let isCalledOff: Bool = transfer.state == .asked && known.contains { $0.id != notice.id }
            guard !isCalledOff else { return }
            if let accepted {
                guard notice.version > accepted.version else { return }
                if case .transfer(_, _, transfer.firstDay) = accepted.facts {
                    try tx.execute("update notice set version = \(notice.version) where id = \(notice.id) and version < \(notice.version)")
                    return
                }
                isCorrection = true
            }
        }
        try Notice.tell([notice], in: tx)
        try StaffNotice.tell(
            StaffNotice.notices(of: transfer, at: moment, wasAccepted: accepted != nil), isOld: notice.isOld, isCorrection: isCorrection,
            in: tx)
    }
}
