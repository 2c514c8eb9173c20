import Web

/// A whole choice of alerts at one press.
enum AlertPreset: String, Sendable, CaseIterable {
    case quiet, important, everything

    /// Nil leaves the choice as it is: the gateway may cost the school money, so no preset switches it on.
    func isOn(_ kind: AlertKind, by channel: AlertChannel) -> Bool? {
        switch (self, channel) {
        case (.quiet, _): false
        case (_, .gateway): nil
        case (.important, _): kind.isOn(by: channel)
        case (.everything, _): true
        }
    }

    func title(_ visit: Visit) -> String {
        switch self {
        case .quiet: visit.tr("No notifications")
        case .important: visit.tr("Important only")
        case .everything: visit.tr("Every event")
        }
    }

    /// Says which of the kinds that the reader is offered it brings.
    func explanation(of kinds: [AlertKind], by channels: [AlertChannel], _ visit: Visit) -> String {
        func names(_ named: [AlertKind]) -> String {
            named.map { ($0 == .messages ? visit.tr("Who has written to you") : visit.name(of: $0, among: kinds)).lowercased() }
                .joined(separator: "; ")
        }
        let calendar: String = visit.tr(
            "Bell changes and holidays are announced the day before, from 17:00, or in the evening e-mail if still due."
        )
        let exception: String = kinds.contains(.lessons) ? " " + calendar : ""
        switch self {
        case .quiet: return visit.tr("No notifications. The evening e-mail and your account stay as they are.")
        case .everything: return visit.tr("A notification of every event: there may be many in a day.") + exception
        case .important:
            let mailed: [AlertKind] = kinds.filter { $0.isOn(by: .email) || $0 == .messages }
            let rung: [AlertKind] =
                channels.contains(.push) ? kinds.filter { $0.isOn(by: .push) && !mailed.contains($0) } : []
            guard !mailed.isEmpty else {
                return rung.isEmpty
                    ? Self.quiet.explanation(of: kinds, by: channels, visit)
                    : visit.tr("Right away on your phone: %@.", names(rung))
            }
            return visit.tr("Right away: %@.", names(mailed))
                + (rung.isEmpty ? "" : " " + visit.tr("Also on your phone: %@.", names(rung))) + exception
        }
    }
}
