import Foundation
import Kernel
import Web

extension Visit {
    /// When somebody is expected: «21 декабря, 10:00–11:00».
    func days(of facts: Visitor.Facts) -> String {
        let days = facts.from == facts.until ? format.date(facts.from, thisYear: today.year) : format.days(facts.from, facts.until)
        let hours: String? =
            switch (facts.begins, facts.ends) {
            case (let begins?, let ends?): "\(begins.text)–\(ends.text)"
            case (let begins?, nil): tr("from %@", begins.text)
            case (nil, let ends?): tr("until %@", ends.text)
            case (nil, nil): nil
            }
        return [days, hours].compactMap(\.self).joined(separator: ", ")
    }

    /// Returns the line below a visitor's name: days, purpose and host.
    ///
    /// - Parameter host: the person visited; nil to leave the host out.
    func about(_ visitor: Visitor, host: PersonName?) -> String {
        var parts = [days(of: visitor.facts)]
        if !visitor.facts.purpose.isEmpty { parts.append(visitor.facts.purpose) }
        if let host { parts.append(tr("to %@", host.initials)) }
        return parts.joined(separator: " · ")
    }

    /// Where a visitor is now; nil for one who has not come yet.
    func state(of visitor: Visitor) -> Tag? {
        if let leftAt = visitor.leftAt { return Tag.plain(tr("gone at %@", format.time(leftAt))) }
        guard let enteredAt = visitor.enteredAt else { return nil }
        let since = tr("at school since %@", format.time(enteredAt))
        guard visitor.isOverdue(at: now, in: zone), let ends = visitor.facts.ends else { return Tag.wait(since) }
        // Whoever should have gone by now is looked for first.
        return Tag.alarm(tr("%@, expected until %@", since, ends.text))
    }
}
