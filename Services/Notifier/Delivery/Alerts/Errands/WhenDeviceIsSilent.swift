import Events
import Foundation
import Kernel
import Messaging
import Postgres

/// Stores a task for the device managers when a turnstile stops reporting, and ends it when reports resume.
enum WhenDeviceIsSilent {
    /// A far-future last day, so that these tasks never expire and a school's silent devices share one line.
    private static let lastDay = Day(daysSince1970: 84_005)

    static func remember(_ received: [Received<SilenceChanged>], in tx: borrowing Transaction) throws {
        for one in received.sorted(by: { ($0.event.silenceID, $0.version) < ($1.event.silenceID, $1.version) }) {
            let silence = one.event
            let device = "\(silence.place) (\(silence.name))"
            try tx.execute(
                """
                insert into staff_errand as known (id, kind, school_id, about, day, until, version, ended, told_at)
                values (\(UUID.derived(from: silence.silenceID, "silent device")), \(StaffErrand.Kind.silentDevice.rawValue),
                    \(silence.schoolID), \(device), \(lastDay), \(silence.since), \(one.version), \(silence.ended),
                    case when \(one.isRepublished) then clock_timestamp() end)
                on conflict (id) do update set about = excluded.about, version = excluded.version, ended = excluded.ended
                where excluded.version > known.version
                """)
        }
    }
}
