import Foundation
import Web

extension Visit {
    /// «опубликовано сегодня, 16:00»: a bare time beside a title would read as the time of the event.
    func posted(_ moment: Date) -> String { tr("posted %@", format.moment(moment, now: now)) }
}
