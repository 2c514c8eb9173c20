import Directory
import Events
import Foundation
import Kernel
import Messaging

/// What Ledger listens to, one queue for each concern.
enum LedgerHearings {
    static var all: [Hearing] {
        [
            directory, pupils, charges, WhenPupilIsTransferred.hearing, KnownTill.hearing, KnownBans.hearing, WhenProgrammeIsChosen.hearing,
            ReportCharges.hearing, ReportSchoolBalances.hearing,
            WhenFundingIsAsked.hearing, WhenRightsChange.hearing, KnownCompensation.hearing,
            WhenNumberIsClaimed.hearing, WhenKeeperDecides.hearing, WhenChildIsForgotten.hearing, WhenYearChanges.hearing,
            AutoDebit.hearing,
            WhenStaffChange.hearing, CashSales.hearing, WhenTripPlaceChanges.hearing, WhenOpeningListIsSent.hearing,
        ]
    }

    /// People without their names: Ledger keeps none (D-05). A review that fails here is repeated, and logged, by ``AccrueSubsidies``.
    static let directory = Hearing(
        queue: "ledger.directory", afterBatch: { _ = try? await ReviewSubsidies.run($0, at: Date()) },
        DirectoryParts.hearing(
            queue: "ledger.directory", names: false,
            schoolsChanged: { schools, tx, _ in try ActDecision.lapse(at: schools, in: tx) },
            placed: { placed, tx, _ in try WhenPlacesChange.follow(pupils: placed.pupils, at: Date(), in: tx) },
            daysChanged: { schools, tx, _ in
                try ReviewSubsidies.request(for: schools, in: tx)
                try WhenPlacesChange.follow(calendarsOf: schools, at: Date(), in: tx)
            },
            rightsChanged: { people, tx, outbox in
                try LapseCashOuts.follow(rightsOf: people, at: Date(), in: tx, outbox)
                try ReviewAutoTopUps.request(forPayers: people, in: tx)
            }
        ).subscriptions)

    /// Accounts open and close with the pupils of the schools.
    static let pupils = Hearing(
        queue: "ledger.pupils",
        [
            .each(SchoolChanged.self) { school, tx, _ in
                guard school.event.isMunicipality != true, school.event.isCaterer != true else { return }
                guard let zone = SchoolZone(school.event.timeZone) else {
                    throw Unacceptable("school \(school.event.schoolID.text) has the unknown time zone \(school.event.timeZone)")
                }
                try tx.openBooks(of: school.event.schoolID, version: school.version, zone: zone, at: Date())
            },
            .each(PupilChanged.self) { pupil, tx, outbox in
                try PublishCertificates.follow(pupil.event, version: pupil.version, in: tx)
                try WhenPupilAppears(pupil: pupil.event, version: pupil.version).react(
                    in: tx, outbox, cause: pupil.cause, at: Date())
                try WhenRightsChange.noteMove(of: pupil.event, in: tx)
            },
        ])

    /// Copies compete: every command is decided once by its id, whoever takes it, and hears how it ended as often as it comes. So the
    /// charge is all that remembers it.
    static let charges = Hearing(
        queue: "ledger.charges", exchange: .commands, order: .competing, prefetch: 400, batch: 100, lanes: 2, remembers: false,
        [
            .batch(Charge.self) { commands, tx, outbox in
                try WhenChargeIsAsked(now: Date()).react(to: commands, in: tx, outbox)
            },
            .batch(WithdrawCharge.self) { commands, tx, outbox in
                try WhenChargeIsWithdrawn(now: Date()).react(to: commands, in: tx, outbox)
            },
        ])
}
