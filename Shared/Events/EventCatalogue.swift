/// The single list of all messages; documentation, golden files, topology and permissions come from it.
public enum EventCatalogue {
    /// The facts of one service.
    public struct Publisher: Sendable {
        /// `ledger`
        public let service: String
        public let facts: [any Event.Type]
    }

    /// A command, who may send it and who carries it out.
    public struct CommandRoute: Sendable {
        public let command: any Command.Type
        public let senders: [String]
        public let receiver: String
    }

    public static let publishers: [Publisher] = [
        Publisher(
            service: "identity",
            facts: [
                SchoolChanged.self, ClassChanged.self, PersonChanged.self, PupilChanged.self, RightsChanged.self,
                ContactChanged.self, SigningKeyChanged.self, SessionEnded.self, TransferChanged.self,
                ConsentChanged.self, PersonErased.self, SignInsEnded.self, ParticularsChanged.self, CertificatePrinted.self,
                PupilOrderChanged.self, PersonalFileChanged.self, YearChangeChanged.self,
                StudyCertificateReady.self, ParentRightsEnded.self, SchoolClosingPreviewed.self, ListedPhoneChanged.self,
                APIKeyChanged.self,
            ]),
        Publisher(
            service: "ledger",
            facts: [
                AccountChanged.self, ChargeAccepted.self, ChargeDeclined.self, ChargeWithdrawn.self, MealMonthChanged.self,
                TopUpPosted.self, RefundPosted.self, BalanceLow.self, AllowanceChanged.self, AccountTransferred.self,
                SubscriptionChanged.self, ServiceCharged.self, ServiceDeclined.self, ServiceRefunded.self,
                BankDetailsChanged.self, MoneyMoved.self, SubsidyChanged.self, DayBooked.self, ChargesBooked.self,
                CertificateChanged.self, ChargesReported.self, BooksRewound.self, FundingChanged.self, SchoolBalancesReported.self,
                CertificateAccountChanged.self, CertificateTermsChanged.self, LedgerFollowedYear.self, SupplyAccountChanged.self,
                MealsRecounted.self, AutoTopUpStepped.self, NewYearServicesChanged.self, TripPaymentChanged.self,
                UnpaidDuesChanged.self, AutoTopUpPauseChanged.self, OpeningReviewChanged.self, MealRechargeConfirmed.self,
            ]),
        Publisher(
            service: "canteen",
            facts: [
                SaleCompleted.self, SaleRefused.self, BansChanged.self, MenuPublished.self, DietTransferred.self, TillChanged.self, MealsCancelled.self,
                PupilChangedMeal.self, AdultChangedMeal.self,
                SaleUndone.self, ComplaintAnswered.self, MenuDue.self, ChargesQueried.self, SalesForgotten.self,
                MealCategoryChanged.self, MealEntitlementChanged.self, MealEntitlementEnding.self, CanteenFollowedYear.self,
                CompensationChanged.self, CashSaleChanged.self, CashShareChanged.self, NewYearMealsChanged.self, OpeningListSent.self,
                ComingMealsChanged.self,
            ]),
        Publisher(
            service: "access",
            facts: [
                CardChanged.self, PassageRecorded.self, DeviceChanged.self, CardsTransferred.self, LoanChanged.self,
                VisitChanged.self, PassageChanged.self, SilenceChanged.self, AccessFollowedYear.self, PassagesConfirmed.self,
            ]),
        Publisher(
            service: "journal",
            facts: [
                ClassDayChanged.self, LessonRecorded.self, MarkChanged.self, AttendanceChanged.self,
                RemarkChanged.self, CommentChanged.self, DiaryTransferred.self, GroupChanged.self, AbsenceNoteChanged.self,
                ResultChanged.self, ControlWorkRequestChanged.self, GradebookReminderChanged.self,
                PickupChanged.self, PickupPermissionChanged.self, ExitAlarmChanged.self,
                DiscrepancyChanged.self, HomeworkChanged.self, CourseSignUpChanged.self, EnrolmentChanged.self,
                SchoolHoursChanged.self, SchoolDaysChanged.self, AveragesChanged.self, FundingRequested.self, CertificateTyped.self,
                YearResultsChanged.self, JournalFollowedYear.self, TermRiskChanged.self, SeatsLost.self,
                AdultChangedAbsenceNote.self, BusyTimesChanged.self, SubmissionChanged.self, AttendanceCheckChanged.self,
                PresenceReported.self,
            ]),
        Publisher(
            service: "notifier",
            facts: [
                DigestSent.self, NotifierFollowedYear.self, DebitWarningQueued.self, TripPlaceChanged.self, EveningAnnounced.self,
                MailSettingReported.self,
            ]),
    ]

    public static let commands: [CommandRoute] = [
        CommandRoute(command: Charge.self, senders: ["canteen"], receiver: "ledger"),
        CommandRoute(command: WithdrawCharge.self, senders: ["canteen"], receiver: "ledger"),
        CommandRoute(command: SendAccessLetter.self, senders: ["identity"], receiver: "notifier"),
        CommandRoute(command: SendWarningLetter.self, senders: ["identity"], receiver: "notifier"),
        CommandRoute(command: ReportWeakening.self, senders: ["identity", "ledger", "canteen", "access"], receiver: "notifier"),
        CommandRoute(command: RegisterCertificate.self, senders: ["identity"], receiver: "ledger"),
        CommandRoute(
            command: RecordLooks.self, senders: ["identity", "ledger", "canteen", "access", "journal", "notifier"],
            receiver: "identity"),
        CommandRoute(
            command: RecordAPIKeyUse.self, senders: ["identity", "ledger", "canteen", "access", "journal", "notifier"],
            receiver: "identity"),
        CommandRoute(
            command: RecordExport.self, senders: ["ledger", "canteen", "access", "journal", "notifier"],
            receiver: "identity"),
    ]

    /// Which facts each service hears, by service. Everyone hears of people and school days through Directory.
    public static let listeners: [(service: String, facts: [any Event.Type])] = [
        (
            "identity",
            people + [
                AccountTransferred.self, CardsTransferred.self, DietTransferred.self, DiaryTransferred.self, BankDetailsChanged.self,
                CertificateAccountChanged.self, YearResultsChanged.self, LedgerFollowedYear.self, CanteenFollowedYear.self,
                AccessFollowedYear.self, JournalFollowedYear.self, NotifierFollowedYear.self, MealEntitlementChanged.self,
                SupplyAccountChanged.self, MailSettingReported.self, SchoolBalancesReported.self, GroupChanged.self,
                OpeningReviewChanged.self,
            ]
        ),
        (
            "ledger",
            people.filter { $0 != PersonChanged.self } + [
                TransferChanged.self, TillChanged.self, BansChanged.self, EnrolmentChanged.self, ChargesQueried.self, FundingRequested.self,
                SchoolClosingPreviewed.self,
                CertificateTyped.self, CertificatePrinted.self, PersonErased.self, MealCategoryChanged.self, MealEntitlementChanged.self,
                CompensationChanged.self, CashSaleChanged.self, CashShareChanged.self, DebitWarningQueued.self,
                YearChangeChanged.self, TripPlaceChanged.self, OpeningListSent.self, ComingMealsChanged.self,
            ]
        ),
        (
            "canteen",
            people + [
                MealMonthChanged.self, MealsRecounted.self, AttendanceChanged.self, ClassDayChanged.self, OpeningReviewChanged.self,
                ChargeAccepted.self, ChargeDeclined.self, ChargeWithdrawn.self, AccountChanged.self,
                RefundPosted.self, TopUpPosted.self, CardChanged.self, TransferChanged.self, PersonErased.self,
                AbsenceNoteChanged.self, SubsidyChanged.self, AllowanceChanged.self, DayBooked.self, ChargesBooked.self,
                ConsentChanged.self, ChargesReported.self, BooksRewound.self, PassageRecorded.self, PassageChanged.self,
                YearChangeChanged.self, TripPlaceChanged.self, PassagesConfirmed.self, MealRechargeConfirmed.self,
            ]
        ),
        (
            "access",
            people + [
                TransferChanged.self, PersonErased.self, GroupChanged.self, ClassDayChanged.self, AbsenceNoteChanged.self, YearChangeChanged.self,
                TripPlaceChanged.self, AttendanceChanged.self,
                PickupChanged.self, PickupPermissionChanged.self, PresenceReported.self,
            ]
        ),
        (
            "journal",
            people + [
                TransferChanged.self, PersonErased.self, PassageRecorded.self, MenuPublished.self, SignInsEnded.self, MealsCancelled.self,
                PassageChanged.self, FundingChanged.self, ParticularsChanged.self, CertificateAccountChanged.self,
                CertificateTermsChanged.self, PupilOrderChanged.self, PersonalFileChanged.self, YearChangeChanged.self,
                TripPlaceChanged.self, CardChanged.self, SilenceChanged.self, EveningAnnounced.self, PassagesConfirmed.self,
                SaleCompleted.self, SaleUndone.self, CashSaleChanged.self, ListedPhoneChanged.self,
            ]
        ),
        (
            "notifier",
            people + [
                GroupChanged.self, ContactChanged.self, AccountChanged.self, ChargeAccepted.self, ChargeWithdrawn.self,
                PupilChangedMeal.self, AdultChangedMeal.self, AdultChangedAbsenceNote.self, BusyTimesChanged.self, SubmissionChanged.self,
                TopUpPosted.self, RefundPosted.self, BalanceLow.self, SaleCompleted.self, SaleRefused.self, SaleUndone.self, MealsCancelled.self,
                SubscriptionChanged.self, ServiceCharged.self, ServiceDeclined.self, ServiceRefunded.self, MoneyMoved.self,
                PassageRecorded.self, ClassDayChanged.self, LessonRecorded.self, MarkChanged.self,
                AttendanceChanged.self, RemarkChanged.self, CommentChanged.self, ResultChanged.self, TransferChanged.self, ConsentChanged.self,
                PersonErased.self, DiscrepancyChanged.self, AbsenceNoteChanged.self, ComplaintAnswered.self, MenuDue.self, LoanChanged.self,
                HomeworkChanged.self, CourseSignUpChanged.self, EnrolmentChanged.self, MenuPublished.self, SchoolHoursChanged.self,
                CertificateChanged.self, ControlWorkRequestChanged.self, CertificateAccountChanged.self, FundingChanged.self,
                MealEntitlementEnding.self, MealsRecounted.self, AutoTopUpStepped.self,
                StudyCertificateReady.self, ParentRightsEnded.self, SeatsLost.self,
                VisitChanged.self, SalesForgotten.self, AveragesChanged.self, PassageChanged.self, SilenceChanged.self,
                PickupChanged.self, PickupPermissionChanged.self, ExitAlarmChanged.self, PassagesConfirmed.self, AttendanceCheckChanged.self,
                GradebookReminderChanged.self, YearChangeChanged.self, TermRiskChanged.self,
                YearResultsChanged.self, NewYearMealsChanged.self, NewYearServicesChanged.self, TripPaymentChanged.self,
                UnpaidDuesChanged.self, AutoTopUpPauseChanged.self, MealCategoryChanged.self, MealEntitlementChanged.self,
                CardChanged.self, ListedPhoneChanged.self, PresenceReported.self, ComingMealsChanged.self,
            ]
        ),
    ]

    private static let people: [any Event.Type] = [
        SchoolChanged.self, ClassChanged.self, PersonChanged.self, PupilChanged.self, RightsChanged.self,
        SigningKeyChanged.self, SessionEnded.self, SchoolDaysChanged.self, APIKeyChanged.self,
    ]

    /// Every fact, by publisher, then every command.
    public static let all: [any Event.Type] = publishers.flatMap(\.facts) + commands.map { $0.command }
}
