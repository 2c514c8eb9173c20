import Foundation
import Kernel
import Postgres

/// How a notice stood before a change. An erased entry has the time of its erasure, so only this shows whether a digest carried it.
struct EarlierState: Sendable, Codable {
    /// When the state began, in seconds since 1970.
    let from: TimeInterval
    let isEnded: Bool
    /// The value of a mark.
    let mark: String?

    private static let kinds: [Notice.Kind] = [.mark, .remark, .comment, .purchase]

    /// The value of `earlier_states` once the row `known` of `notice` is replaced.
    static var appended: SQL {
        """
        case when known.kind = any(\(kinds.map(\.rawValue))) then coalesce(known.earlier_states, '[]'::jsonb) || jsonb_build_object(
            'from', extract(epoch from known.changed_at), 'isEnded', known.ended,
            'mark', case when known.kind = 'mark' then coalesce(known.facts ->> 'shown', known.facts ->> 'value') end) end
        """
    }

    /// Returns the earlier states of the ended ones among some notices, oldest first.
    static func all(of notices: [Notice], in tx: borrowing Transaction) throws -> [UUID: [EarlierState]] {
        let ended: [UUID] = notices.filter { $0.isEnded && kinds.contains($0.kind) }.map(\.id)
        guard !ended.isEmpty else { return [:] }
        let rows: [(UUID, JSON<[EarlierState]>)] = try tx.rows(
            "select id, earlier_states from notice where id = any(\(ended)) and earlier_states is not null",
            as: UUID.self, JSON<[EarlierState]>.self)
        return rows.reduce(into: [:]) { $0[$1.0] = $1.1.value }
    }
}

extension Notice {
    /// Returns an ended notice with the mark that a digest up to a moment carried; nil if the notice did not stand then.
    func withdrawal(after moment: Date, _ states: [EarlierState]) -> Notice? {
        guard let state = states.last(where: { $0.from <= moment.timeIntervalSince1970 }), !state.isEnded else {
            return at <= moment ? self : nil
        }
        guard var mark, let value = state.mark else { return self }
        mark.value = value
        mark.previousValue = nil
        var notice: Notice = self
        notice.facts = .mark(mark)
        return notice
    }
}
