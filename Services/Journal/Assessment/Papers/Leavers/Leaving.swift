import Directory
import Events
import Foundation
import Kernel
import Postgres
import Web

/// A pupil's leaving of one school, past or ordered.
struct Leaving: Sendable, Equatable {
    /// The pupil's stays in this school's classes, oldest first; never empty.
    let stays: [ClassStay]
    /// The last of `stays`.
    let stay: ClassStay
    let lastDay: Day
    /// The order of leaving; nil if the pupil left before the school recorded its orders in Zvonok.
    let order: PupilOrder?
    let fileNumber: String?

    var schoolID: UUID { stay.schoolID }

    /// Returns nil for a pupil who never learned in the school, or learns there without an order to leave.
    ///
    /// - Parameters:
    ///   - all: the pupil's stays in any school, oldest first.
    ///   - lines: the pupil's orders of any school, oldest first.
    init?(school: UUID, stays all: [ClassStay], orders lines: [PupilOrder]) {
        let stays = all.filter { $0.schoolID == school }
        let own = lines.filter { $0.schoolID == school }
        guard let stay = stays.last else { return nil }
        let order: PupilOrder?
        if let until = stay.until {
            order = PupilOrders(own.filter(\.leavesSchool)).behind(stay.personID, isArrival: false, stay.classID, on: until + 1)
        } else {
            // An order from before his return is spent.
            order = own.last { line in line.leavesSchool && stay.from.map { $0 < line.effectiveOn } ?? true }
        }
        guard let lastDay = stay.until ?? order.map({ $0.effectiveOn - 1 }) else { return nil }
        (self.stays, self.stay, self.lastDay, self.order) = (stays, stay, lastDay, order)
        fileNumber = order?.fileNumber ?? own.compactMap(\.fileNumber).last
    }

    /// Returns a pupil's leaving of each school that he has left or is ordered to leave, the latest first.
    static func all(of pupil: UUID, in tx: borrowing Transaction) throws -> [Leaving] {
        let stays = try Directory.stays(ofPupils: [pupil], in: tx)
        let orders = try PupilOrders.lines(of: [pupil], in: tx)
        return Set(stays.map(\.schoolID)).sorted().compactMap { Leaving(school: $0, stays: stays, orders: orders) }
            .sorted { $0.lastDay > $1.lastDay }
    }

    /// Returns the pupil's unbroken spans in the school as text: `с 01.09.2020 по 26.12.2026`.
    ///
    /// An unknown first day is a blank to fill in by hand.
    func times(_ visit: Visit) -> String {
        var spans: [(from: Day?, until: Day)] = []
        for stay in stays {
            if let last = spans.last, stay.from == last.until + 1 {
                spans[spans.count - 1].until = stay.until ?? lastDay
            } else {
                spans.append((stay.from, stay.until ?? lastDay))
            }
        }
        return spans.map { span in
            visit.tr("from %@ through %@", span.from?.withYear ?? "__________", span.until.withYear)
        }.joined(separator: ", ")
    }
}

/// The pupil whose leaving papers a request asks for, with the leavings that the user may see.
struct Leaver: Sendable {
    /// Which school's papers a family wants.
    static let schoolInput = Input.identifier("school")

    let child: ChildRecord
    /// The pupil's leavings, the latest first; a school's staff get only the one from their school.
    let leavings: [Leaving]

    /// Returns the pupil named in the request's path; throws unless he learns or has learned in the path's school.
    static func ofSchool(_ visit: Visit, in tx: borrowing Transaction) throws -> Leaver {
        let school = try visit.uuid("school")
        let id = try visit.uuid("pupil")
        let stays = try Directory.stays(ofPupils: [id], in: tx)
        guard let child = try Directory.child(id, in: tx), child.name != nil,
            child.schoolID == school || stays.contains(where: { $0.schoolID == school })
        else { throw Problem.notFound }
        visit.looks(at: id)
        return Leaver(child: child, leavings: try Leaving.all(of: id, in: tx).filter { $0.schoolID == school })
    }

    /// Returns the child named in the request's path, with leavings only for the child himself and his family.
    ///
    /// Staff who may read his marks get none here: the papers of a former school are not theirs.
    static func ofFamily(_ visit: Visit, in tx: borrowing Transaction) throws -> Leaver {
        let id = try visit.uuid("child")
        let viewer = visit.viewer
        let own = viewer.isPupil ? [viewer.personID] : try Directory.children(of: viewer, .seeMarks, at: visit.now, in: tx).map(\.id)
        guard let child = try Directory.child(id, in: tx) else { throw Problem.notFound }
        let all = own.contains(id) && child.name != nil ? try Leaving.all(of: id, in: tx) : []
        let asked = visit.query(schoolInput)
        return Leaver(child: child, leavings: all.filter { asked ?? $0.schoolID == $0.schoolID })
    }
}
